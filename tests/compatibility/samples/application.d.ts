// The names that released samples assume, and that scripts/docs/application.d.ts no longer declares.
declare const workerId: string;
