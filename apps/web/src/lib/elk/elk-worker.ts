// ELK's worker script handles the messages of `elk-api`. Our "ready" message signals that it has loaded.
import "elkjs/lib/elk-worker.min.js";

self.postMessage("ready");
