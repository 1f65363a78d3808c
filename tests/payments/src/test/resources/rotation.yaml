distributed-lock:
  secret: ${LOCK_SECRET}
  idempotency:
    other-secrets:
      - ${LOCK_OTHER_SECRET:}
