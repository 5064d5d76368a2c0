/** Token formats with a distinctive prefix. Each has at most one unbounded repetition, at its end, so matching is linear. */
const FORMATS: Readonly<Record<string, RegExp>> = {
  stripe: /(?:[srp]k_(?:live|test)|whsec)_[A-Za-z0-9]{8,}/,
  github: /gh[pousr]_[A-Za-z0-9]{20,}|github_pat_\w{20,}/,
  gitlab: /gl(?:pat|ptt|rt|dt|cbt|oas)-[\w.-]{20,}/,
  slack:
    /(?:xox[abeoprs]|xapp)-[A-Za-z0-9-]{10,}|hooks\.slack\.com\/(?:services|workflows|triggers)\/[\w/]{20,}/,
  aws: /(?:AKIA|ASIA)[A-Z0-9]{16}/,
  google: /AIza[\w-]{30,}|(?:ya29\.|GOCSPX-)[\w.-]{20,}/,
  openAiAndAnthropic: /sk-(?:proj|svcacct|admin|ant)-[\w-]{20,}|sk-[A-Za-z0-9]{32,}/,
  npmHuggingFaceGroqLinearNotion: /(?:npm|hf|gsk|lin_api|ntn)_[A-Za-z0-9]{30,}/,
  pypi: /pypi-AgE[\w-]{30,}/,
  docker: /dckr_[po]at_[\w-]{20,}/,
  sendgrid: /SG\.[\w-]{16,32}\.[\w-]{16,}/,
  shopify: /shp(?:at|ca|pa|ss)_[A-Za-z0-9]{32,}/,
  vault: /hv[sbr]\.[\w-]{24,}/,
  grafana: /gl(?:c|sa)_[\w+/=]{32,}/,
  digitalOcean: /do[opr]_v1_[a-f0-9]{32,}/,
  databricks: /dapi[a-f0-9]{32,}/,
  onePassword: /ops_ey[\w+/=-]{30,}/,
  figma: /figd_[\w-]{30,}/,
  vercel: /vc[piark]_[A-Za-z0-9]{20,}/,
};

const ANY_FORMAT = Object.values(FORMATS)
  .map(({ source }) => source)
  .join("|");

/** Matches the API tokens of well-known vendors. */
export const VENDOR_TOKEN = new RegExp(`(?<![A-Za-z0-9])(?:${ANY_FORMAT})`, "g");
