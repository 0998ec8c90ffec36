#!/usr/bin/env bash
# Builds and tests what uses Aspire. It is not in NomadNodes.sln, because it downloads some 100 MB.
set -euo pipefail
cd "$(dirname "$0")/.."
source build/common.sh
export ASPIRE_VERSION_CHECK_DISABLED=true
scratch=$(mktemp -d)

# Aspire's own processes write to the folder for a moment after the tests. The last attempt shows its errors.
remove_scratch() {
    local deadline=$((SECONDS + 60))
    until rm -rf "$scratch" 2>/dev/null || [ "$SECONDS" -ge "$deadline" ]; do sleep 0.1; done
    rm -rf "$scratch"
}
trap remove_scratch EXIT

compile build samples/Aspire.slnx -c Release -warnaserror -v quiet
dotnet pack src/NomadNodes.Aspire.Hosting --no-build -c Release -o "$scratch/packages" -v quiet
python3 -m zipfile -l "$scratch"/packages/*.nupkg | grep THIRD-PARTY-NOTICES.txt >/dev/null ||
    { echo "The package has no third-party notices."; exit 1; }
# Users get the latest Aspire, so the package must also compile against it. A copy keeps the build of the solution as it is.
mkdir "$scratch/latest"
cp src/NomadNodes.Aspire.Hosting/*.cs "$scratch/latest"
cat >"$scratch/latest/Latest.csproj" <<END
<Project Sdk="Microsoft.NET.Sdk">
  <PropertyGroup>
    <TargetFramework>net11.0</TargetFramework>
    <ImplicitUsings>enable</ImplicitUsings>
    <Nullable>enable</Nullable>
  </PropertyGroup>
  <ItemGroup>
    <PackageReference Include="Aspire.Hosting" Version="*" />
    <Reference Include="$repository/src/NomadNodes.Testing/bin/Release/net11.0/NomadNodes.*.dll" />
  </ItemGroup>
</Project>
END
compile build "$scratch/latest" -warnaserror -v quiet
echo "aspire: the package compiles against $(grep -m 1 -oP '"\KAspire.Hosting/[^"]+' "$scratch/latest/obj/project.assets.json")"
# Aspire keeps files in the user's home folder.
NUGET_PACKAGES=${NUGET_PACKAGES:-$HOME/.nuget/packages} HOME=$scratch \
    dotnet test samples/Aspire.slnx --no-build -c Release --filter 'Level=Release|Level!=Release' --fail-skips on
