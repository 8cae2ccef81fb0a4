#!/usr/bin/env bash
# scripts/setup on machines that are not this one: dpkg, apt and sudo are stand-ins that PATH finds first, and the
# script is told of another /etc/os-release and another user. Nothing is installed.
setup_script="$(<"$(dirname "$0")/../../scripts/setup")"
source "$(dirname "$0")/harness.sh"

stand_in() {  # NAME COMMAND
  printf '#!/bin/bash\n%s\n' "$2" >"bin/$1"
  chmod +x "bin/$1"
}
mkdir bin
stand_in dpkg-query '[[ "${!#}" == ccache || "${!#}" == libssl-dev ]] || printf installed'
stand_in apt-get 'printf "%s\n" "$*" >>apt.log'
stand_in sudo 'exit 1'  # it would ask for a password

# setup ID VERSION USER_ID WORDS...: its exit code; what it said is in said.log
setup() {
  printf 'ID=%s\nVERSION_ID="%s"\n' "$1" "$2" >os-release
  local code=0 script="${setup_script//\/etc\/os-release/os-release}"
  PATH="$work/bin:$PATH" bash -c "${script//EUID/$3}" scripts/setup "${@:4}" >said.log 2>&1 </dev/null || code=$?
  printf '%s' "$code"
}
last_said() { local lines; mapfile -t lines <said.log; printf '%s' "${lines[-1]}"; }

check 'a user without sudo' 9 "$(setup debian 12 1000 build)"
check 'the line for root' '  apt-get update && apt-get install -y --no-install-recommends ccache libssl-dev' "$(last_said)"
check 'the same who only asks' 0 "$(setup debian 12 1000 build --no-install)"
check 'the same in another order' 0 "$(setup debian 12 1000 --no-install build)"
check 'another system' 9 "$(setup ubuntu 24.04 0 build)"
check 'another system, with what it has' 0 "$(setup ubuntu 24.04 0 --no-install build)"
[[ ! -e apt.log ]] || fail "apt was called: $(<apt.log)"
check 'root' 0 "$(setup debian 12 0 build)"
check 'what apt was told' '-qq update, install --no-install-recommends ccache libssl-dev' \
  "$(said="$(<apt.log)"; said="${said//-y -o DPkg::Lock::Timeout=300 /}"; printf '%s' "${said//$'\n'/, }")"

stand_in dpkg-query 'exit 1'
lists() { setup debian 12 0 "$1" --no-install >/dev/null; grep -cE "$2" said.log || true; }
check 'scripts/test needs no linter, browser or LibreOffice' 0 "$(lists test 'clang-tidy|chromium|libreoffice')"
check 'scripts/test all does' 1 "$(lists test-all 'libreoffice.*clang.*chromium')"
check 'scripts/package --check gets debootstrap' 1 "$(lists package-check debootstrap)"
check 'Debian 12 gets the newer Boost' 1 "$(lists build libboost-url1.81-dev)"
check 'Debian 12 gets Clang for the quick build' 1 "$(lists build clang-22)"
check 'Debian 13' 0 "$(setup debian 13 0 test)"
check 'Debian 13 gets its default Boost' 1 "$(grep -c libboost-url-dev apt.log)"
check 'Debian 13 has no Clang 22' 0 "$(grep -c clang-22 apt.log || true)"
check 'Debian 13 lacks the linters' 9 "$(setup debian 13 0 test-all)"

for old in 'g++ 12.2.0' 'cmake cmake version 4.3.9' 'node v24.1.0'; do
  stand_in "${old%% *}" "echo ${old#* }"
  check "an old ${old%% *}" 9 "$(setup debian 12 0 build)"
  check 'its version is named' 1 "$(grep -cF "(found: ${old##*[ v]})" said.log)"
  rm "bin/${old%% *}"
done
finish
