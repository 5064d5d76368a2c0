// A made-up, model-labelled corpus. Strings are error messages and objects are event data.

/** The secret in every sample of {@link SECRET_SAMPLES}. Nothing about its own form gives it away. */
export const SECRET = "plum4Harbor";

const lines = (text: string) => text.trim().replaceAll("§", SECRET).split("\n");

// Assembled here so that secret scanners find no token in the source.
const VENDOR_TOKENS =
  "sk_live_ ghp_ github_pat_ glpat- xoxb- xapp- ya29. GOCSPX- sk-proj- sk-ant- npm_ hf_ gsk_ dckr_pat_ shpat_ hvs. glsa_ figd_"
    .split(" ")
    .map((prefix) => `rejected ${prefix}${SECRET.repeat(4)}`);

/** Secrets that the built-in rules are known to miss. */
export const KNOWN_MISSES: readonly unknown[] = [
  ...lines(`
the password is §
login failed for ada with §
Kennwort=§
GET /reset/§ returned 410
INSERT INTO users (name, password) VALUES ('ada', '§')
password: two §`),
  { key: SECRET },
];

/** Samples in which {@link SECRET} should be masked. */
export const SECRET_SAMPLES: readonly unknown[] = [
  ...lines(String.raw`
no route to imaps://ada@shop.example:§@mail.example:993
redis://:§@cache:6379/0
postgres://app:a/§@db/shop
{"url":"amqp:\/\/app:§@mq"}
nats://§@mq:4222
https://§§@git.example/repo
app:§@tcp(db:3306)/shop
jdbc:oracle:thin:app/§@db:1521
jdbc:postgresql://db/shop?user=app&password=§
Server=db;User Id=app;Password=two §;Encrypt=true
Driver=x;PWD={a;§};UID=app
AccountName=shop;AccountKey=§==;
Endpoint=sb://bus.example/;SharedAccessKey=§
https://blob.example/a?sv=1&sig=§
https://maps.example/a?key=§
backup --password=§
backup --api-key § --verbose
java -Dspring.datasource.password=§
curl -s -u ada:§ https://shop.example
mysql -u root -p§ shop
ALTER ROLE app PASSWORD '§'
DB_PASS=§
export PGPASSWORD="a §"
_authToken=§
api.key = §
<password>§</password>
<wsse:Password Type="text">a §</wsse:Password>
<secret><![CDATA[§]]></secret>
<credentials><a>x</a><b>§</b></credentials>
<login user="ada" password="§"/>
<add key="ApiKey" value="§"/>
<name>db.password</name><value>§</value>
grant_type=password&client_secret=§
user[password]=§&a=1
user%5Bpassword%5D=§
next=%2Fa%3Ftoken%3D§
body "{\"password\":\"§\"}"
body "{\"password\":\"a\\\"§\"}"
body {\\\"token\\\":\\\"§\\\"}
body {&quot;token&quot;:&quot;§&quot;}
body {"password":"cut off §
body {"tokens":["a]","§"]}
sent [{"name":"X-Api-Key","value":"§"}]
{:password=>"§"}
{"password" => "§"}
Array ( [password] => § )
{'password': b'§'}
Login{User:ada Password:§}
map[X-Api-Key:[§]]
headers [('Accept', 'text/plain'), ('X-Api-Key', '§')]
[(b'authorization', b'Token §')]
sent [["X-Auth-Token","§"]]
redis-cli -h cache -a § ping
Login { password: Some("§") }
Login(user=ada, password=§)
Map("password" -> "§")
Authorization: ApiKey §
Authorization: Negotiate §==
Proxy-Authorization: NTLM §
Authorization: Digest username="ada", nonce="1", response="§"
Authorization: AWS4-HMAC-SHA256 Credential=a/b, SignedHeaders=host;date, Signature=§
Cookie: theme=dark; sid=§
could not refresh token: §`),
  `Content-Disposition: form-data; name="password"\r\n\r\n${SECRET}\r\n--end`,
  { DB_PASS: SECRET },
  { smtpPass: SECRET },
  { tokenCount: SECRET },
  { headers: [{ name: "X-Api-Key", value: SECRET }] },
  { tags: [{ Value: SECRET, Key: "db_password" }] },
  { headers: [["authorization", SECRET]] },
  { rawHeaders: ["Host", "a", "Cookie", SECRET] },
  { args: ["backup", "--password", SECRET] },
  { request: `GET /\nAuthorization: SSWS ${SECRET}` },
  { request: `GET /\nX-Api-Key: ${SECRET}` },
  { dump: `{ secret: '${SECRET}' }` },
  ...VENDOR_TOKENS,
  ...KNOWN_MISSES,
];

const LUHN = "4000000000006";

/** Harmless samples that the built-in rules are known to mask. */
export const KNOWN_FALSE_POSITIVES: readonly unknown[] = [
  "connect ECONNREFUSED auth-service:8080",
  "could not refresh token: upstream returned 503",
  `no stock for ${LUHN}`,
  { cardBrand: "visa" },
  { tokenType: "refresh" },
  { seed: 42 },
];

/** Samples that should be shown unchanged. */
export const HARMLESS_SAMPLES: readonly unknown[] = [
  ...lines(`
could not charge card: expired
could not charge card: do_not_honor
could not send email: mailbox full
invalid token: expired
password: must have 12 characters
authorization: denied by policy
failed to open session: connection refused
tokenCount=1500 emailVerified=true
session.timeout.ms=45000
option --password is required
expected Bearer <token> in the header
order ${LUHN} not found
no row with order_id=${LUHN}
connect ECONNREFUSED auth.shop.example:443
GET https://registry.example:8443/@shop/cart
ssh://git@git.example/shop
at charge (/app/card.ts:12:7)
at file:///app/node_modules/@shop/cart/index.js:1:1
duplicate key=order-7
<status>declined</status>
bearer authentication failed`),
  { tokenCount: 1500 },
  { max_tokens: 4096 },
  { pinAttempts: 3 },
  { sessionTimeoutMs: 500 },
  { emailVerified: true },
  { hasPassword: false },
  { subject: LUHN },
  { subject: `parcel-${LUHN}` },
  { order_id: Number(LUHN) },
  { itemIds: [LUHN] },
  { barcode: LUHN },
  { correlationid: LUHN },
  { boardingPass: "12A" },
  { routingKey: "a.b" },
  { required: ["email", "name"] },
  { headers: [{ name: "Accept", value: "text/plain" }] },
  ...KNOWN_FALSE_POSITIVES,
];
