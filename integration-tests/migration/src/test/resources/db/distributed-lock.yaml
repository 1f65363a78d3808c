databaseChangeLog:
  - changeSet:
      id: distributed-lock
      author: shop
      changes:
        - sqlFile:
            dbms: postgresql
            path: dev/distributedlock/backend/jdbc/schema-postgresql.sql
        - sqlFile:
            dbms: mysql
            path: dev/distributedlock/backend/jdbc/schema-mysql.sql
        - sqlFile:
            dbms: mariadb
            path: dev/distributedlock/backend/jdbc/schema-mariadb.sql
        - sqlFile:
            dbms: h2
            path: dev/distributedlock/backend/jdbc/schema-h2.sql
