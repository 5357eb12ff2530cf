# Nothing is resolved here: the lock files name each package with its hash.
FROM python:3.15-slim AS packages
ENV PIP_NO_CACHE_DIR=1 PIP_DISABLE_PIP_VERSION_CHECK=1
COPY requirements-image.lock requirements-build.lock ./
RUN python -m venv /opt/quorumscope \
 && /opt/quorumscope/bin/pip install --quiet --require-hashes -r requirements-image.lock \
 && python -m venv /build && /build/bin/pip install --quiet --require-hashes -r requirements-build.lock \
 && python -m pip --python /opt/quorumscope/bin/python uninstall --quiet --yes pip \
 && python -m compileall -q /opt/quorumscope/lib

FROM packages AS program
WORKDIR /src
COPY pyproject.toml README.md LICENSE quorumscope.py ./
COPY protocols protocols
COPY app app
COPY static static
COPY templates templates
COPY scenarios scenarios
COPY docs docs
RUN /build/bin/pip wheel --quiet --no-deps --no-build-isolation --wheel-dir /wheels . \
 && python -m pip --python /opt/quorumscope/bin/python install --quiet --no-deps --prefix /program /wheels/*.whl \
 && python -m compileall -q /program/lib \
 && rm -r /program/lib/python3.15/site-packages/quorumscope/static/vendor

FROM python:3.15-slim
# The font is for the words in pictures, English and Chinese: 5 MB.
RUN apt-get update -qq \
 && apt-get install -qq --yes --no-install-recommends fonts-wqy-microhei \
 && rm -rf /var/lib/apt/lists/* \
 && python -m pip uninstall --quiet --yes pip \
 && useradd --system --no-create-home --uid 10001 quorumscope \
 && install --directory --owner=quorumscope --mode=700 /data
# An upgrade fetches the last of these layers alone, unless a package or a file in static/vendor has changed.
COPY --from=packages /opt/quorumscope /opt/quorumscope
COPY static/vendor /opt/quorumscope/lib/python3.15/site-packages/quorumscope/static/vendor
COPY --from=program /program /opt/quorumscope
ENV PATH=/opt/quorumscope/bin:$PATH \
    PYTHONUNBUFFERED=1 \
    QUORUMSCOPE_HOST=0.0.0.0 \
    QUORUMSCOPE_PORT=8000 \
    QUORUMSCOPE_ZOOKEEPER_HOST=0.0.0.0 \
    QUORUMSCOPE_DATABASE=/data/quorumscope.db
# Kubernetes' runAsNonRoot wants the number.
USER 10001
VOLUME /data
# Where the rest of the file system is read-only, temporary files go here.
WORKDIR /data
EXPOSE 8000 2181-2185
HEALTHCHECK --interval=15s --timeout=10s --start-period=10s \
  CMD ["quorumscope", "healthcheck"]
CMD ["quorumscope", "serve"]
