/** A new operator's keys reach the seats as its signed card, which anybody can publish on chain. */
import { actionCall, defineAction } from '@nexus/actions/action'
import { findDocumentLog, planDocument } from '@nexus/actions/documents'
import { textField } from '@nexus/actions/fields'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { refusal } from '@nexus/kit/refusal'
import { readEvents } from '@nexus/runtime/events/read'
import { type Card, verifyCard } from '@nexus/runtime/network/card'
import { type Address, getAddress, hexToString, sha256, stringToBytes, stringToHex } from 'viem'
import { sinceDeployment } from '../operator-bonds/ledger.ts'
import { say } from '../operator-bonds/messages.ts'

const MAX_CARD_LENGTH = 20_000
/** A parsed card has its fields in the order of the schema. */
const CARD_START = stringToHex('{"version":1,"operator":"0x')

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return null
  }
}

/** @returns null unless its operator has signed it for this network, and its hash is that of its key */
async function checkCard({ manifest }: Readable, json: unknown): Promise<Card | null> {
  const card = await verifyCard(json, manifest).catch(() => null)
  const key = Uint8Array.from(atob(card?.pqPublicKey ?? ''), character => character.charCodeAt(0))
  return card?.pqPublicKeyHash === sha256(key) ? card : null
}

/** The newest card of each operator. @param given more cards, such as a site's `operators.json`. They are not trusted. */
export async function readCards(network: Readable, given: readonly unknown[] = []): Promise<Map<Address, Card>> {
  const log = await findDocumentLog(network)
  const documents = log
    ? await withChainErrors(() =>
        readEvents(network.client, { ...log, ...sinceDeployment(network), eventName: 'DocumentPublished' }),
      )
    : []
  const published = documents
    .filter(({ args }) => args.document.startsWith(CARD_START))
    .map(({ args }) => parseJson(hexToString(args.document)))
  const cards = await Promise.all([...given, ...published].map(json => checkCard(network, json)))
  const oldestFirst = cards.filter(card => card !== null).sort((a, b) => a.issuedAt - b.issuedAt)
  return new Map(oldestFirst.map(card => [getAddress(card.operator), card]))
}

export const publishCard = defineAction({
  name: 'staking.publishCard',
  title: say('cardTitle'),
  about: say('cardAbout'),
  who: say('anyone'),
  done: say('cardDone'),
  fields: { card: textField(say('cardField'), MAX_CARD_LENGTH) },
  async plan({ chain }, input) {
    const card = await checkCard(chain, parseJson(input.card))
    if (!card) throw refusal('bad-card', say('badCard'))
    if (!(await findDocumentLog(chain))) throw refusal('not-supported', say('cardUnsupported'))
    const operator = getAddress(card.operator)
    const [call] = await planDocument(chain, 'the card', stringToBytes(JSON.stringify(card)))
    if (!call) throw refusal('already-published', say('cardIsPublic'), { operator })
    return { calls: [actionCall(say('cardCall', { operator: { account: operator } }), call)], effects: { operator } }
  },
})
