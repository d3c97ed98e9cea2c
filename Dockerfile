# docs/how-to/deploy.md says how to use the stages `development` and `run`, and how far they are tested.
ARG BASE=debian:12-slim
ARG MICROMAMBA=mambaorg/micromamba:2

FROM ${MICROMAMBA} AS micromamba

FROM ${BASE} AS compiler
COPY core/cmake/install-packages.sh /tmp/
RUN bash -c '. /tmp/install-packages.sh && synod_install_packages "${SYNOD_BUILD_PACKAGES[@]}" ca-certificates dpkg-dev file'
COPY --from=micromamba /bin/micromamba /usr/local/bin/
COPY core/cmake/install-toolchain /tmp/
RUN /tmp/install-toolchain /opt/toolchain && micromamba clean --all --yes
ENV PATH=/opt/toolchain/bin:$PATH
WORKDIR /synod

# Mount the repository at /synod.
FROM compiler AS development
RUN bash -c '. /tmp/install-packages.sh && synod_install_packages "${SYNOD_TEST_PACKAGES[@]}" git'
CMD ["bash"]

FROM compiler AS packages
COPY . .
RUN bash -ec '. core/cmake/share-ccache.sh; \
      cmake --preset release -Wno-author -DCMAKE_CXX_COMPILER_LAUNCHER=ccache -DSYNOD_LTO=OFF -DSYNOD_WERROR=OFF \
        -DSYNOD_TESTS=OFF -DSYNOD_TEST_FLAGS= -DSYNOD_BENCH=OFF -DCMAKE_INSTALL_REMOVE_ENVIRONMENT_RPATH=ON; \
      cmake --build build/release --target synod_installed --parallel "$(nproc)"; \
      cpack --config build/release/CPackConfig.cmake'

# The calculator and the command synod, as the StatefulSet and the Compose file need them.
FROM ${BASE} AS run
COPY --from=packages /synod/build/release/packages/libsynod0*.deb /synod/build/release/packages/synod-*.deb /tmp/packages/
RUN apt-get -q update && \
    DEBIAN_FRONTEND=noninteractive apt-get -q install -y --no-install-recommends /tmp/packages/*.deb && \
    rm -r /tmp/packages /var/lib/apt/lists/* && \
    install -d -o 1000 -g 1000 /volume /secrets
USER 1000:1000
ENV SYNOD_ADMIN=/tmp/admin.sock
CMD ["synod-calculator", "--help"]
