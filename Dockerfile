# The SDK runs on the machine that builds, and compiles for the processor of the image.
FROM --platform=$BUILDPLATFORM mcr.microsoft.com/dotnet/sdk:11.0 AS source
ARG TARGETARCH
ENV DOTNET_CLI_TELEMETRY_OPTOUT=1
# The compilers end before profiling can make them faster.
ENV DOTNET_TieredPGO=0
# They keep reaching new code, which would postpone the optimization of their hot methods.
ENV DOTNET_TC_CallCountingDelayMs=0
WORKDIR /source

# The packages have a separate layer, which is built again only when one of these files changes.
COPY global.json Directory.Build.props Directory.Build.targets Directory.Packages.props ./
COPY src/Package.props src/
COPY src/NomadNodes/*.csproj src/NomadNodes/
COPY src/NomadNodes.Agent/*.csproj src/NomadNodes.Agent/
COPY src/NomadNodes.Docs/*.csproj src/NomadNodes.Docs/
COPY src/NomadNodes.Filtering/*.csproj src/NomadNodes.Filtering/
COPY src/NomadNodes.Records/*.csproj src/NomadNodes.Records/
RUN dotnet restore src/NomadNodes.Agent -a $TARGETARCH

# .dockerignore selects the files.
COPY . .

# Any user must be able to read the files, whatever the umask of the clone is, and to write to a new volume.
FROM source AS build
ARG TARGETARCH
RUN dotnet publish src/NomadNodes.Agent -c Release -a $TARGETARCH --no-restore -o image/app \
    && mkdir image/data image/seeds \
    && chmod -R a+rX,go-w image \
    && chmod a+w image/data

# This stage reuses what the one before it has compiled.
FROM build AS single-file
ARG TARGETARCH
RUN dotnet publish src/NomadNodes.Agent -c Release -a $TARGETARCH --self-contained -p:PublishSingleFile=true -o file

# docker build --target file -o FOLDER . writes the program for Linux, which needs no .NET.
FROM scratch AS file
COPY --from=single-file /source/file/nomadnodes /nomadnodes

# The last stage is the default target.
# This image has no shell, so the program checks its own health, and the folders come from the build stage.
# Only the variant "extra" has the time zones, which periodic jobs need.
FROM mcr.microsoft.com/dotnet/aspnet:11.0-resolute-chiseled-extra
# COPY keeps the permissions of /data only if it copies the folder above it.
COPY --from=build /source/image /
ENV NOMADNODES_Http__Address=0.0.0.0
ENV NOMADNODES_Http__Port=4646
ENV NOMADNODES_Data__Directory=/data
ENV NOMADNODES_Control__Access=any
ENV NOMADNODES_Seeds__Directory=/seeds
USER 1654
WORKDIR /app
VOLUME /data
EXPOSE 4646
HEALTHCHECK --interval=10s --timeout=6s --start-period=10s --retries=3 \
    CMD ["/app/nomadnodes", "probe"]
ENTRYPOINT ["/app/nomadnodes"]
