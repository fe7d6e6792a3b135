# One image for all services. The build context is the folder of the npm package:
#   docker build --file "$PACKAGE/dist/deploy/operate/Dockerfile" --tag nexus "$PACKAGE"
FROM node:26-bookworm-slim AS build
COPY . /package
# A container fetches nothing when it starts. graph-node, which an indexer needs, is packaged for x64 only.
RUN node /package/nexus node prepare --out /opt/nexus $([ "$(uname -m)" = x86_64 ] && echo --indexer)

FROM debian:bookworm-slim
# Node does not start without this library.
RUN apt-get update && apt-get install --yes --no-install-recommends libatomic1 && rm -r /var/lib/apt/lists/*
COPY --from=build /opt/nexus /opt/nexus
# PostgreSQL needs a user with a name.
RUN useradd --uid 1000 --user-group --home-dir /tmp nexus && ln -s /opt/nexus/nexus /usr/local/bin/nexus
USER 1000:1000
ENV XDG_CACHE_HOME=/tmp
WORKDIR /var/lib/nexus
ENTRYPOINT ["nexus"]
CMD ["node", "run", "--dir", "node"]
