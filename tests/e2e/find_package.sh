#!/usr/bin/env bash
# The example of docs/reference/proofs.md, built as its reader builds it: against the installed verifier, in a directory of its own.
example="$(cd "$(dirname "$0")/../../docs/examples/verifier" && pwd)"
source "$(dirname "$0")/harness.sh"

cmake --install "$(dirname "$circula")/.." --component verifier --prefix "$work/usr" >install.log
cmake -S "$example" -B build -DCMAKE_PREFIX_PATH="$work/usr" >cmake.log || fail "$(<cmake.log)"
cmake --build build >build.log || fail "$(<build.log)"

check 'the library that programs built against 0.2.0 load' 1 "$(find usr -name libcircula-verifier.so.0.2 | wc -l)"

"$circula" up --dir net --voters 1 --learners 0 --quiet >up.log
printf '1,2,3\n' >roads.csv
receipt="$(value "$("$circula" submit asset --title Roads --content roads.csv --json)" receipt)"
check 'a good receipt' 0 "$(exit_of build/check_file "$receipt" net/policy.txt)"
text="$(<"$receipt")"
printf '%s\n' "${text/E_OK/E_NO}" >altered.json
check 'another outcome' 7 "$(exit_of build/check_file altered.json net/policy.txt)"
check 'no policy' 2 "$(exit_of build/check_file "$receipt" nowhere)"
finish
