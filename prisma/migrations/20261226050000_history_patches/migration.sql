-- On a live database: locks `history` and `effect` for a moment, and rewrites nothing.

-- A large snapshot is stored as a patch against the previous step's. All three columns are NULL for a small snapshot.
ALTER TABLE sagascope.history
  ADD snapshot_hash text,  -- of the whole snapshot's JSON text; only a step that has one can be patched against
  ADD patch_depth integer, -- set if `snapshot` holds a patch: how many revisions back the last whole snapshot is
  ADD patch_bytes integer; -- total size of the patches since then, including this one

-- The JSON of a large call without its copy of the context. Replaces `call` when the first attempt succeeds, and is NULL from then on.
ALTER TABLE sagascope.effect ADD brief_call text;
