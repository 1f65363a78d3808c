distributed-lock:
  backend: jdbc
