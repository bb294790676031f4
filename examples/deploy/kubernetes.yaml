# Three nodes as a StatefulSet. Set the image, and the address of your NATS servers.
apiVersion: v1
kind: Service
metadata:
  name: graft
  labels:
    app.kubernetes.io/name: graft
spec:
  # Nodes and clients talk through NATS. This service only lets Prometheus find the pods, whether they are ready or not.
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: graft
  ports:
    - name: metrics
      port: 9464
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: graft
spec:
  maxUnavailable: 1
  # Otherwise no pod could be replaced while none is ready, as after a wrong setting. This needs Kubernetes 1.27.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: graft
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: graft
spec:
  serviceName: graft
  replicas: 3
  # No pod is ready before the cluster has formed, so the pods must start together.
  podManagementPolicy: Parallel
  # With Parallel, a RollingUpdate stops a healthy pod even while another one is down, which costs the majority.
  # Run kubernetes-rollout.sh after each change of the template instead.
  updateStrategy:
    type: OnDelete
  selector:
    matchLabels:
      app.kubernetes.io/name: graft
  template:
    metadata:
      labels:
        app.kubernetes.io/name: graft
    spec:
      # At SIGTERM a leader transfers leadership before it stops.
      terminationGracePeriodSeconds: 30
      automountServiceAccountToken: false
      enableServiceLinks: false
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: graft
      securityContext:
        runAsNonRoot: true
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: graft
          image: registry.example/graft-ts:0.18.0
          env:
            - name: GRAFT_ID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: NATS_URL
              value: nats://nats:4222
            # The root file system is read-only, and `graft kv import -` keeps a large input in a temporary file.
            - name: TMPDIR
              value: /data
            # Once the cluster has formed, replace this with GRAFT_JOIN.
            - name: GRAFT_SIZE
              value: "3"
          ports:
            - name: metrics
              containerPort: 9464
          readinessProbe:
            httpGet: { path: /readyz, port: metrics }
            periodSeconds: 2
            timeoutSeconds: 3
          # This probe needs neither a leader nor NATS, so an outage of either restarts no pod.
          livenessProbe:
            httpGet: { path: /livez, port: metrics }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # There is no CPU limit, because a throttled leader misses its heartbeats.
          # The memory fits the default quota of 1 GiB. docs/deployment.md has the rule for other sizes.
          resources:
            requests: { cpu: 500m, memory: 3Gi }
            limits: { memory: 3Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          # A node writes only here. An emptyDir would make `kubectl drain` refuse the pod.
          volumeMounts:
            - { name: data, mountPath: /data }
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 8Gi
