distributed-lock:
  store: jdbc
