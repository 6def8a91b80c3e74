name: Set up Labrys
description: Installs a pinned version of Labrys, verifies its checksum, and adds it to the PATH.

inputs:
  version:
    description: The exact version, as in the name of the archive.
    required: true
  sha256:
    description: The SHA-256 checksum of the archive for the runner's platform.
    required: true
  base-url:
    description: The https or file URL of the directory with the archive. The default is the Labrys release of that version.
    required: false

runs:
  using: composite
  steps:
    - name: Install Labrys
      shell: bash
      # Inputs reach the script only as variables, so they are never parsed as code.
      env:
        VERSION: ${{ inputs.version }}
        SHA256: ${{ inputs.sha256 }}
        BASE_URL: ${{ inputs.base-url }}
      run: |
        fail() {
          echo "::error title=Labrys::$*"
          exit 1
        }
        [[ $VERSION =~ ^[0-9]+\.[0-9]+\.[0-9]+(-[0-9A-Za-z.]+)?$ ]] ||
          fail "version must be an exact version, such as 1.2.3"
        [[ $SHA256 =~ ^[0-9a-f]{64}$ ]] ||
          fail "sha256 must be the 64 digits that 'shasum -a 256' prints for the archive"
        base_url=${BASE_URL:-https://labrys.invalid/labrys/labrys/releases/download/v$VERSION}
        [[ $base_url =~ ^(https|file)://[^[:space:]]+$ ]] ||
          fail "base-url must be an https or file URL"
        case $RUNNER_OS-$RUNNER_ARCH in
          Linux-X64) platform=linux-x64 ;;
          Linux-ARM64) platform=linux-arm64 ;;
          macOS-X64) platform=macos-x64 ;;
          macOS-ARM64) platform=macos-arm64 ;;
          *) fail "Labrys does not run on $RUNNER_OS $RUNNER_ARCH; use a Linux or macOS runner" ;;
        esac

        archive=labrys-$VERSION-$platform.tar.gz
        directory=$(mktemp -d "$RUNNER_TEMP/labrys.XXXXXX")
        cd "$directory"
        curl --fail --silent --show-error --location --globoff --retry 3 --output "$archive" "${base_url%/}/$archive" ||
          fail "cannot download $archive from $base_url; check version and base-url"
        actual=$(sha256sum "$archive" 2>/dev/null || shasum -a 256 "$archive")
        [[ ${actual%% *} == "$SHA256" ]] ||
          fail "the checksum of $archive is ${actual%% *}, not $SHA256; check the source of the archive before you change sha256"

        tar -xzf "$archive"
        rm "$archive"
        "labrys-$VERSION/bin/labrys" --version
        echo "$directory/labrys-$VERSION/bin" >>"$GITHUB_PATH"
