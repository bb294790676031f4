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

# install_if_changed FOLDER INPUTS COMMAND... runs a command that fills the folder, unless it has already succeeded with
# the same text of inputs and the same install scripts.
install_if_changed() {
  local stamp=$1/.installed-from digest
  digest=$(cat - .ci/install .ci/tools.sh <<<"$2" | sha256sum)
  shift 2
  [ -f "$stamp" ] && [ "$(<"$stamp")" = "$digest" ] && return
  rm -f "$stamp"
  "$@"
  echo "$digest" >"$stamp"
}

# Each version of Node gets a folder that can be put on PATH. npx downloads a version only if its cache lacks it.
install_nodes() {
  local version executable
  for version in "$@"; do
    executable=$(npx --yes --package "node@$version" -- node -p process.execPath)
    ln -sfn "$(dirname "$executable")" ".ci/cache/node-$version"
  done
}
