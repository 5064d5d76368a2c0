CREATE TABLE subscription (
  id text PRIMARY KEY,
  email text NOT NULL UNIQUE,
  cents integer NOT NULL,
  is_active boolean NOT NULL DEFAULT false,
  created_at timestamptz NOT NULL DEFAULT now()
);
