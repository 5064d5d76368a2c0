-- On a live database: creates a table and a view, and rewrites nothing. Older processes still write and verify the chain.

-- The parts of an audit entry that may hold customer data. The entry in the chain holds their salted digest.
CREATE TABLE sagascope.audit_value (
  seq        bigint PRIMARY KEY,
  salt       text,
  target     text,
  reason     text,
  detail     json,
  erasure_id text, -- the erasure whose own entry in the chain lists this one
  CHECK (CASE WHEN erasure_id IS NULL THEN num_nulls(salt, target, detail) = 0 ELSE num_nonnulls(salt, target, reason, detail) = 0 END)
);

CREATE TRIGGER audit_value_erase_only BEFORE UPDATE ON sagascope.audit_value
  FOR EACH ROW WHEN (OLD.erasure_id IS NOT NULL OR NEW.erasure_id IS NULL OR NEW.seq <> OLD.seq)
  EXECUTE FUNCTION sagascope.refuse_audit_change();
CREATE TRIGGER audit_value_no_delete BEFORE DELETE OR TRUNCATE ON sagascope.audit_value
  FOR EACH STATEMENT EXECUTE FUNCTION sagascope.refuse_audit_change();

-- The audit log as people read it. Filter by `chain_target` to use the index.
CREATE VIEW sagascope.audit_entry AS
SELECT a.seq, a.at, a.actor, a.action,
       CASE WHEN v.erasure_id IS NULL THEN coalesce(v.target, a.target) ELSE replace(a.target, '[erasable]', '[erased]') END AS target,
       CASE WHEN v.erasure_id IS NULL THEN coalesce(v.reason, a.reason) ELSE replace(a.reason, '[erasable]', '[erased]') END AS reason,
       a.outcome,
       CASE WHEN v.erasure_id IS NULL THEN coalesce(v.detail, a.detail)
            ELSE regexp_replace(a.detail::text, '"\$erasable":"[0-9a-f]+"', '"erased":true')::json END AS detail,
       a.prev_hash, a.hash, a.target AS chain_target, v.erasure_id
FROM sagascope.audit a LEFT JOIN sagascope.audit_value v ON v.seq = a.seq;
