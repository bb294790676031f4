# An image with the `graft` command. Put the file that `npm pack` makes into this folder first.
FROM node:22-slim
COPY graft-ts-*.tgz /tmp/graft/
RUN set -- /tmp/graft/*.tgz \
 && if [ $# -ne 1 ]; then echo "Keep only one tarball beside the Dockerfile. Found: $*" >&2; exit 1; fi \
 && npm install --prefix /opt/graft --omit=dev --no-audit --no-fund "$1" \
 && npm cache clean --force \
 && install -d -o 1000 -g 1000 /data
ENV PATH=/opt/graft/node_modules/.bin:$PATH
# The data is in a subfolder, because the root of a volume may hold lost+found.
ENV GRAFT_DATA=/data/graft
ENV GRAFT_LISTEN=:9464
# This is the image's user `node`. Kubernetes needs the number to see that it is not root.
USER 1000:1000
VOLUME /data
EXPOSE 9464
ENTRYPOINT ["graft"]
CMD ["node"]
