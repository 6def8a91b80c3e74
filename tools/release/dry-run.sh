#!/usr/bin/env bash
# Rehearses the release of HEAD for this platform in a clone, target/dry-run. Publishes nothing.
set -euo pipefail
cd "$(dirname "$0")/../.."
rm -rf target/dry-run
git clone --quiet . target/dry-run
cd target/dry-run

sed -i.bak 's|-SNAPSHOT</version>|</version>|' pom.xml
tools/release/sync.py
git remote set-url origin "$(tools/release/sync.py --print address).git"

mvn -B -ntp -Dmaven.test.skip -Prelease -pl tools/release -am package
mkdir -p target/dist
cp tools/release/target/labrys-*.{tar.gz,cdx.json} target/dist
for language in go rust python java; do
  tools/release/package.sh "$language" target/dist
done

# Even in a dry run, JReleaser asks whether the jars and the key are public. An empty local server answers instead.
mvn -B -ntp -N -q jreleaser:help
exec 3< <(exec python3 -u -m http.server --bind 127.0.0.1 --directory target/empty 0 2>/dev/null)
server=$!
read -r _ _ _ _ _ port _ <&3
echo "        verifyUrl: http://127.0.0.1:$port/{{filename}}" >>tools/release/jreleaser.yml

GNUPGHOME=$(mktemp -d)
export GNUPGHOME
trap 'kill "$server"; gpgconf --kill all; rm -rf "$GNUPGHOME"' EXIT
gpg=(gpg --batch --quiet --armor --pinentry-mode loopback --passphrase dry-run)
"${gpg[@]}" --quick-generate-key 'Dry run' rsa3072 sign
JRELEASER_GPG_PUBLIC_KEY=$("${gpg[@]}" --export) \
  JRELEASER_GPG_SECRET_KEY=$("${gpg[@]}" --export-secret-keys) \
  JRELEASER_GPG_PASSPHRASE=dry-run \
  JRELEASER_GITHUB_TOKEN=none \
  JRELEASER_MAVENCENTRAL_PORTAL_URL=http://127.0.0.1:$port \
  JRELEASER_MAVENCENTRAL_PORTAL_USERNAME=none \
  JRELEASER_MAVENCENTRAL_PORTAL_PASSWORD=none \
  mvn -B --offline -N jreleaser:full-release -Djreleaser.dry.run -Djreleaser.select.current.platform \
  -Dhttps.proxyHost=127.0.0.1 -Dhttps.proxyPort="$port"
