// Stands in for the package `server-only`, which throws unless a bundler has resolved it for a server.
