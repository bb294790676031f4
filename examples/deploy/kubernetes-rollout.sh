#!/bin/sh
# Replaces the outdated pods of kubernetes.yaml without losing the majority. Arguments, such as --namespace, go to kubectl.
# It evicts pods instead of deleting them, so the disruption budget refuses a ready pod while another one is not ready.
set -eu
name=graft
patience=${PATIENCE_SECONDS:-600}

# Without the budget, every eviction would succeed.
namespace=$(kubectl "$@" get poddisruptionbudget "$name" -o 'jsonpath={.metadata.namespace}')
deadline=$(($(date +%s) + patience))

while :; do
  state=$(kubectl "$@" get statefulset "$name" -o \
    'jsonpath={.metadata.generation},{.status.observedGeneration},{.status.updateRevision},{.spec.replicas},{.status.updatedReplicas},{.status.readyReplicas}')
  IFS=, read -r generation observed revision replicas updated ready <<END
$state
END
  refusal=
  # Until the controller has seen the latest change, the status describes the previous template.
  if [ "$observed" = "$generation" ]; then
    outdated=$(kubectl "$@" get pods -l "app.kubernetes.io/name=$name,controller-revision-hash,controller-revision-hash!=$revision" -o \
      'go-template={{range .items}}{{if not .metadata.deletionTimestamp}}{{.metadata.name}} {{end}}{{end}}')
    if [ -z "$outdated" ] && [ "$updated" = "$replicas" ] && [ "$ready" = "$replicas" ]; then
      echo "All $replicas pods are up to date and ready."
      exit 0
    fi
    for pod in $outdated; do
      if refusal=$(printf '{"apiVersion":"policy/v1","kind":"Eviction","metadata":{"name":"%s"}}' "$pod" |
        kubectl "$@" create --raw "/api/v1/namespaces/$namespace/pods/$pod/eviction" -f - 2>&1 >/dev/null); then
        echo "Replacing $pod."
        deadline=$(($(date +%s) + patience))
        break
      fi
    done
  fi
  if [ "$(date +%s)" -gt "$deadline" ]; then
    echo "No progress for $patience s: of $replicas pods, ${updated:-0} are up to date and ${ready:-0} are ready. $refusal" >&2
    exit 1
  fi
  sleep 2
done
