/** The public review of a proposal: signed comments in the chain's log of documents. */
import { findDocumentLog, planDocument } from '@nexus/actions/documents'
import { canonicalBytes } from '@nexus/kit/canonical'
import { decodeCanonical } from '@nexus/kit/canonical-document'
import { inputError } from '@nexus/kit/errors'
import type { ChainReader } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, type Hex, hexToBytes, isAddress, isHex, stringToHex, verifyMessage } from 'viem'
import { z } from 'zod'
import { componentRegistry } from './read.ts'

const MAX_COMMENT_CHARACTERS = 4_000

const schema = z.strictObject({
  about: z.string(),
  author: z.custom<Address>(value => typeof value === 'string' && isAddress(value)),
  signature: z.custom<Hex>(value => isHex(value)),
  text: z.string().min(1).max(MAX_COMMENT_CHARACTERS),
})

export interface Comment {
  author: Address
  /** A stranger's text. */
  text: string
  transaction: Hex
}

interface Commenter {
  address: Address
  signMessage?: ((parameters: { message: string }) => Promise<Hex>) | undefined
}

const toMessage = (chain: ChainReader, componentId: Hex, text: string): string =>
  `Comment on ${componentId} in eip155:${chain.manifest.chainId}:${componentRegistry(chain).address.toLowerCase()}\n\n${text}`

/** @throws NexusError `bad-comment` */
export async function planComment(chain: ChainReader, account: Commenter, componentId: Hex, text: string) {
  if (text.trim() === '' || text.length > MAX_COMMENT_CHARACTERS)
    throw inputError('bad-comment', `a comment needs 1 to ${MAX_COMMENT_CHARACTERS} characters: link to a longer text`)
  if (!account.signMessage) throw inputError('bad-comment', 'this account cannot sign a comment: use a keystore')
  const signature = await account.signMessage({ message: toMessage(chain, componentId, text) })
  return planDocument(
    chain,
    'the comment',
    canonicalBytes({ about: componentId, author: account.address, signature, text }),
  )
}

/** Oldest first. A copy counts once, and a comment that its author has not signed is left out. */
export async function listComments(chain: ChainReader, componentId: Hex): Promise<Comment[]> {
  const log = await findDocumentLog(chain)
  if (!log) return []
  const fromBlock = BigInt(chain.manifest.deployedAtBlock)
  const events = await readEvents(chain.client, { ...log, eventName: 'DocumentPublished', fromBlock, strict: true })
  const start = stringToHex(`{"about":"${componentId}"`)
  const comments = new Map<string, Comment>()
  for (const { args, transactionHash } of events) {
    const comment = args.document.startsWith(start) && decodeCanonical(schema, hexToBytes(args.document))
    if (!comment) continue
    const { author, text, signature } = comment
    const key = `${author.toLowerCase()} ${text}`
    if (comments.has(key)) continue
    const message = toMessage(chain, componentId, text)
    // It throws for bytes that are no signature at all.
    if (await verifyMessage({ address: author, message, signature }).catch(() => false))
      comments.set(key, { author, text, transaction: transactionHash })
  }
  return [...comments.values()]
}
