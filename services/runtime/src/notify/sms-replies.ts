import type { Reply } from './transport.ts'

/** Texts by which the settings of a gateway tell its replies apart. */
export interface ReplyTexts {
  accepted?: string | undefined
  refused?: readonly string[] | undefined
  later?: readonly string[] | undefined
}

const SENT: Reply = { delivery: 'sent' }
const REFUSED: Reply = { delivery: 'refused' }
const NO_CREDIT: Reply = { delivery: 'unsent', problem: 'the account has no credit: top it up' }
const THROTTLED: Reply = { delivery: 'unsent', problem: 'the gateway is busy, or limits the rate of messages' }
const NO_ACCESS: Reply = {
  delivery: 'unsent',
  problem: 'the gateway denies access: check the URL, the key, and that the account is active and has credit',
}
const BAD_SENDER: Reply = { delivery: 'unsent', problem: 'the gateway does not accept the sender ID' }
const PROMOTIONAL: Reply = {
  delivery: 'deferred',
  problem:
    'Nigeria bars promotional senders from 8 pm to 8 am, and from some numbers: ask for a transactional sender ID',
}
const deferred = (code: string): Reply => ({
  delivery: 'deferred',
  problem: `the gateway did not take a message (${code}): look the code up in its documentation`,
})
const unknown = (code: string): Reply => ({
  delivery: 'unknown',
  problem: `the gateway gave no clear answer (${code}): look there whether it sends the messages`,
})

/** Gateways that are recognised by their replies. `pattern` finds the code; those not listed defer the message. */
const DIALECTS: readonly { name: string; pattern: RegExp; codes: readonly [Reply, ...string[]][] }[] = [
  {
    name: "Africa's Talking in Nigeria",
    pattern: /SMSMessageData(?=.*?number["\s:>]+\+?234).*?statusCode["\s:>]+(409)/s,
    codes: [[PROMOTIONAL, '409']],
  },
  {
    // 201 also for failures, and XML unless the request asks for JSON
    name: "Africa's Talking",
    pattern:
      /SMSMessageData.*?(?:statusCode["\s:>]+(\d+)|Message["\s:>]+(InvalidSenderId)|(Recipients)(?:"\s*:\s*\[\s*\]|\s*\/>|>\s*<\/Recipients))/s,
    codes: [
      [SENT, '100', '101', '102'],
      [REFUSED, '403', '404', '406', '409'],
      [NO_CREDIT, '405'],
      [deferred("Africa's Talking names no recipient"), 'Recipients'],
      [BAD_SENDER, '402', 'InvalidSenderId'],
    ],
  },
  {
    // 200 also for failures. A long message has a status for each part: the first one that failed counts
    name: 'Vonage',
    pattern: /^(?=.*"message-count")(?:.*?"status"\s*:\s*"([1-9]\d*)"|.*?"status"\s*:\s*"(0)")/s,
    codes: [
      [SENT, '0'],
      [REFUSED, '7', '33'],
      [THROTTLED, '1', '10'],
      [NO_CREDIT, '9'],
      [NO_ACCESS, '4', '8'],
    ],
  },
  {
    name: 'Twilio',
    pattern: /twilio\.com\\?\/docs\\?\/errors\\?\/(\d+)/,
    codes: [
      [REFUSED, '21211', '21265', '21610', '21614', '21635'],
      [BAD_SENDER, '21659'],
      [THROTTLED, '20429'],
      [NO_ACCESS, '10001', '20003', '20403'],
    ],
  },
]

/** How other gateways say it. */
const PHRASES: readonly [Reply, RegExp][] = [
  [NO_CREDIT, /(insufficient|not[ _-]?enough|\bno|out of|\blow|error)[ _-]?(sms |account )?(credit|balance|funds)/i],
  [NO_CREDIT, /(credit|balance)s? (is )?(insufficient|too low|exhausted)|quota[ _-]?(exceeded|violation)/i],
  [THROTTLED, /throttl|rate[ _-]?limit|too[ _-]?many[ _-]?requests|\bbusy\b|try again/i],
  [
    REFUSED,
    /(invalid|no such|unknown)[ _-]?(phone|mobile|number|recipient|destination|msisdn)|blacklist|unsubscribed/i,
  ],
]

/** A message is a few hundred bytes, and so is its reply. */
const MAX_READ = 8_192

/** Reads a gateway's reply. A rejection is final only if it is known to be about the number. */
export function readReply(status: number, whole: string, { accepted, refused = [], later = [] }: ReplyTexts): Reply {
  const body = whole.slice(0, MAX_READ)
  if (status === 429 || status === 503) return THROTTLED
  if (status >= 500) return unknown(`status ${status}`)
  if (later.some(text => whole.includes(text)))
    return { delivery: 'unsent', problem: 'the gateway takes no messages now: check its credit and limits' }
  if (refused.some(text => whole.includes(text))) return REFUSED
  for (const { name, pattern, codes } of DIALECTS) {
    const code = pattern.exec(body)?.slice(1).find(Boolean)
    if (code !== undefined) return codes.find(one => one.includes(code))?.[0] ?? deferred(`${name} ${code}`)
  }
  const isOk = status < 300
  if (isOk && (accepted === undefined || whole.includes(accepted))) return SENT
  if (status === 402) return NO_CREDIT
  const said = PHRASES.find(([, phrase]) => phrase.test(body))?.[0]
  // "Blacklisted" can be about our address, and "invalid number" about the sender's.
  const isAboutUs = status === 401 || status === 403 || /sender|\bfrom\b(?!"\s*:)/i.test(body)
  if (said && !(said === REFUSED && isAboutUs)) return said
  // If `accepted` is wrong, the message was sent: retrying would send it again and again.
  if (isOk) return unknown(`status ${status} without the text of "accepted"`)
  return status < 400 || [401, 403, 404, 405].includes(status) ? NO_ACCESS : deferred(`status ${status}`)
}
