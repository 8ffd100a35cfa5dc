/** Upgrades the tables that earlier releases have created in PostgreSQL. */

/** Gives `hostless_files` the default `SELECT` grants, which 0.5.0 revoked when it created the table. */
export const grantDefaultReads = `
  DO $$ DECLARE one record; BEGIN
    FOR one IN SELECT CASE given.grantee WHEN 0 THEN 'PUBLIC' ELSE given.grantee::regrole::text END AS role
      FROM pg_class AS own, pg_default_acl, aclexplode(defaclacl) AS given
      WHERE own.oid = 'hostless_files'::regclass AND given.privilege_type = 'SELECT'
        AND defaclobjtype = 'r' AND defaclrole = own.relowner AND defaclnamespace IN (0, own.relnamespace)
    LOOP EXECUTE format('GRANT SELECT ON hostless_files TO %s', one.role); END LOOP;
  END $$`

/** Gives a table of the players that 0.7.0 lacks to the roles that may use `hostless_settled`. */
export const grantLaterTable = (name: string): string => `
  DO $$ DECLARE one record; BEGIN
    FOR one IN SELECT given.grantee::regrole::text AS role, given.privilege_type AS privilege
      FROM pg_class AS own, aclexplode(coalesce(own.relacl, acldefault('r', own.relowner))) AS given
      WHERE own.oid = 'hostless_settled'::regclass AND given.grantee <> 0
    LOOP EXECUTE format('GRANT %s ON ${name} TO %s', one.privilege, one.role); END LOOP;
  END $$`
