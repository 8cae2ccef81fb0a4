#!/bin/sh
# Uses the circula on PATH as an ordinary user, including the features that load files at run time. Needs only BusyBox.
set -eux
[ "$(id -u)" != 0 ]
if command -v c++ || command -v cc; then exit 1; fi
cd "$(mktemp -d)"
share="$(dirname "$(realpath "$(command -v circula)")")/../share"

circula verify --page --quiet -o verify.html
circula page --app --quiet -o circula.html
for page in verify.html circula.html; do cmp "$page" "$share/circula/$page"; done
for file in man/man1/circula.1.gz doc/circula/docs/quick-start.md doc/circula/licences/libcli11-dev.txt \
  doc/circula/licences/libsqlitecpp-dev.txt doc/circula/licences/npm/preact.txt circula/connector-nginx.conf \
  doc/circula/licences/liblemon-dev.txt circula/send \
  circula/portal-nginx.conf circula/portal.toml circula/monitoring/alerts.yml circula/monitoring/dashboard.json; do
  [ -s "$share/$file" ]
done

circula up --dir D --voters 1 --learners 0 --quiet
echo '1,2,3' >roads.csv
receipt="$(circula submit asset --title 道路数据 --content roads.csv --json | sed -E 's/.*"receipt":"([^"]*)".*/\1/')"
circula verify "$receipt" --policy D/policy.txt

# OpenCC's dictionaries: traditional characters find a simplified title, once the node has indexed it.
tries=0
until circula find 數據 | grep 道路数据; do
  [ "$((tries += 1))" -lt 60 ]
  sleep 1
done

# glibc's conversion modules. The headings are 交易日期,流水号,收入,支出 in GB18030.
printf '\275\273\322\327\310\325\306\332,\301\367\313\256\272\305,\312\325\310\353,\326\247\263\366\n' >may.csv
echo '2020-05-04,R1,12.34,' >>may.csv
circula submit funds-in @buyer --exchange @exchange-a --amount 12.34 --reference R1 --value-date 2020-05-04 --ctx bank -y
circula reconcile may.csv --exchange @exchange-a --ctx bank

# Name lookup.
circula status --url "http://localhost:$(sed -nE 's/.*"http_port": *([0-9]+).*/\1/p' D/cluster.json)"

# A program of the host must not inherit the tarball's glibc. This signer only records its environment.
printf '#!/bin/sh\nenv >"%s/environment"\n' "$PWD" >circula-signer-env
chmod 755 circula-signer-env
if PATH="$PWD:$PATH" circula key link spare --signer env --id 1 --usage officer; then exit 1; fi
[ "$(grep -cE '^(GCONV_PATH|LD_)' environment)" = 0 ]

# The portal, which needs SQLite and libcurl.
printf 'listen = {http = "127.0.0.1:0", operator = "127.0.0.1:0"}\n' >D/homes/exchange-a/portal.toml
mkfifo ready
circula portal run --home D/homes/exchange-a >ready &
read -r _ address _ <ready
circula portal backup portal-backup --home D/homes/exchange-a
[ "${address%:*}" = http=http://127.0.0.1 ]
[ -s portal-backup/portal.sqlite ]
kill $!
wait $!

circula down --dir D --quiet
circula audit --dir D/1
