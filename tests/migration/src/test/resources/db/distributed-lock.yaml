databaseChangeLog:
  - changeSet:
      id: distributed-lock
      author: shop
      changes:
        - sqlFile:
            dbms: postgresql
            path: dev/distributedlock/store/jdbc/schema-postgresql.sql
        - sqlFile:
            dbms: mysql
            path: dev/distributedlock/store/jdbc/schema-mysql.sql
        - sqlFile:
            dbms: mariadb
            path: dev/distributedlock/store/jdbc/schema-mariadb.sql
        - sqlFile:
            dbms: h2
            path: dev/distributedlock/store/jdbc/schema-h2.sql
