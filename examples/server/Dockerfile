FROM scratch
COPY kv /kv
ENTRYPOINT ["/kv"]
