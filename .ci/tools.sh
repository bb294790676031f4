# The functions that the install scripts share.

install_debian_packages() (
  [ "$(dpkg-query -W -f '${db:Status-Status}\n' "$@" 2>&1 | sort -u)" = installed ] && return
  # The tests start servers of their own. This policy keeps the packages from starting their services.
  if [ ! -e /usr/sbin/policy-rc.d ]; then
    trap 'rm /usr/sbin/policy-rc.d' EXIT
    printf '#!/bin/sh\nexit 101\n' | install /dev/stdin /usr/sbin/policy-rc.d
  fi
  apt-get update -qq
  DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "$@"
)

# Each version of Node gets a folder that can be put on PATH.
install_nodes() {
  local version executable
  for version in "$@"; do
    executable=$(npx --yes --package "node@$version" -- node -p process.execPath)
    ln -sfn "$(dirname "$executable")" ".ci/cache/node-$version"
  done
}
