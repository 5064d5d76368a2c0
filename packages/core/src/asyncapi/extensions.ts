// The extension keys of a project's documents. Partners' programs read them, so they never change.

/** Marks a message as the plain JSON form of a CloudEvent; its value is the event type. */
export const PLAIN_JSON_OF = "x-sagascope-plain-json-of";

/** Marks a channel whose address is on a broker, and names the topic's channel that it stands for. */
export const ENDPOINT = "x-sagascope-endpoint";

/** On a received message: for each machine, the field that selects the instance. */
export const INSTANCE_KEYS = "x-sagascope-instance-keys";

/** On a plain JSON message: where it holds each attribute of its event. */
export const ATTRIBUTES = "x-sagascope-attributes";

/** On a request's command: the service that performs it, the types of its replies, and the attributes that they must copy. */
export const REPLY = "x-sagascope-reply";

/** On a message whose payload is its producer's: the data schema of the document's own consumer. */
export const ACCEPTS = "x-sagascope-accepts";

/** On a message whose data schema comes from a producer outside the document: that producer's project. */
export const DECLARED_BY = "x-sagascope-declared-by";

/** On the data schema of an event that the engine builds: the saga that publishes it. */
export const SAGA_EVENT_OF = "x-sagascope-saga";

/** Marks an operation of an observed service. */
export const OBSERVED = "x-sagascope-observed";
