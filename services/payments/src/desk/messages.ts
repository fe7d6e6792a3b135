import { describeFailure } from '../transfers/connections/failure.ts'
import { capital } from './parts.ts'

/** How the system words a network's failure, such as `connect ECONNREFUSED 10.0.0.1:443`. */
const NO_CONNECTION =
  /(?:(?:connect|read|write|getaddrinfo) )?\bE(?:CONN[A-Z]+|NOTFOUND|AI_AGAIN|TIMEDOUT|HOSTUNREACH|NETUNREACH|PIPE)\b(?: [\w.:-]+[.:]\w+)?|socket hang up/g

/** Errors of the ledger advise commands and flags. The page has its own way for each. */
const ADVICE: readonly (readonly [RegExp, string])[] = [
  [NO_CONNECTION, 'no connection'],
  [/\b(?:GET|HEAD|POST|PUT) https?:\/\/([^/\s]+)\S*: no connection/g, 'there is no connection to $1'],
  [/: (see )?`?nexus pay (show|send|approve)\b[^.]*$/, ''],
  [/: give the name with --by$/, ''],
  [/choose the list's (country and )?currency \(--[^)]*\)/, "choose a provider with the list's $1currency"],
  [/, such as --source .*$/, ''],
  [/import the list again with --retry/, 'try again'],
  [/import the list again with --rests/, 'upload the list again, and tick "Pay the rests"'],
  [/name its cooperative with --cooperative/, 'upload it with the name of its cooperative'],
  [/correct --currency/, 'use a provider with another currency'],
  [/another --purpose/, 'another purpose'],
  [/see decisions\.csv in the manual/, 'open the payment'],
  [/\. State it: nexus pay rate .*/, ': an officer enters it under Rules'],
  [/: decide with `nexus pay screen (\d+)`/, ': an approver answers in import $1'],
  [/\. `nexus pay screen \d+` names them/, ''],
  [/, or import again with --provider-country/, ''],
  [/^held, because /, ''],
  [/: read it\. If the row is right, add --release-row .*$/, ''],
  [/, or add --column status=$/, ''],
  [/: if this is the same person, say so on the desk[^)]*/, ', so this may be the same person'],
  [/\. If the row is right, confirm it on the desk or with --confirm ID/, ''],
  [/add --column place=HEADER/, 'choose other columns'],
  [/(choose one with --cover|sell with --id and --cover \w+)/, 'choose the offer when you upload the list'],
  [/(?<=") \(0x\w{64}\)/g, ''],
  [/sell with --cover \w+/, 'choose that offer when you upload the list'],
  [/leave out --cover/, 'upload the list without choosing an offer'],
  [/import the new one with nexus fiat import(?: FILE .* TEXT)?/, 'enter the new one on her page'],
  [/sell to her with --id \(as shown\), --phone and --amount/, 'change her number on her page'],
  [/(: see| or from) nexus fiat sales.*$/, ''],
  [/pass `reversed: true`/, 'tick the box below'],
  [/add --purpose with/g, 'enter a purpose with'],
  [/add --purpose/g, 'enter the purpose'],
]

/** A reason or advice of the ledger, in the page's words. */
export const pageWords = (message: string): string =>
  capital(ADVICE.reduce((words, [advice, other]) => words.replace(advice, other), message))

/** The same as a sentence. */
export const pageMessage = (message: string): string => pageWords(message).replace(/(?<![.?!])$/, '.')

/** Why a payment failed, with words for a provider's code. */
export const reasonWords = (reason: string): string => pageWords(describeFailure(reason))
