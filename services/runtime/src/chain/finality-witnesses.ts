import { hostOf } from '../service/secrets.ts'
import { type Chain, connectChain, type Head, headOf, readChain } from './chain.ts'
import { type FinalBlock, readFinalized } from './finalized.ts'

/** An endpoint whose head is this far behind is out of sync, and has no say. */
const MAX_BEHIND_SECONDS = 300
/** An endpoint that is down is not asked again for so long: each question could take the whole time-out. */
const REST_SECONDS = 60

interface Witness {
  host: string
  chain: Chain
  /** By the chain's clock. */
  restsUntil: number
}

export interface Agreement {
  /** The last block that two endpoints call final; -1 if they have different blocks. */
  number: bigint
  /** What the endpoints said, where that is less than was asked. */
  dissent?: string
}

/**
 * Asks all endpoints of a chain whether a block is final, so that one wrong answer moves no money. Where only one endpoint answers,
 * its word counts: the others are there so that an outage stops nothing.
 */
export function createWitnesses({ client, config }: Pick<Chain, 'client' | 'config'>) {
  const witnesses: Witness[] = config.rpcUrls.map(url => ({
    host: hostOf(url),
    chain: connectChain({ ...config, rpcUrls: [url] }),
    restsUntil: 0,
  }))

  const hashAt = async (of: Chain['client'], blockNumber: bigint) =>
    (await readChain(() => of.getBlock({ blockNumber }))).hash

  async function ask(witness: Witness, head: Head): Promise<(Witness & { final: FinalBlock })[]> {
    if (head.timestamp < witness.restsUntil) return []
    try {
      const own = await headOf(witness.chain)
      if (own.timestamp < head.timestamp - MAX_BEHIND_SECONDS) return []
      const answer = await readFinalized(witness.chain.client, own.number)
      return 'block' in answer ? [{ ...witness, final: answer.block }] : []
    } catch {
      witness.restsUntil = head.timestamp + REST_SECONDS
      return []
    }
  }

  /** The highest first. */
  async function askAll(head: Head) {
    const answers = (await Promise.all(witnesses.map(witness => ask(witness, head)))).flat()
    return answers.sort((a, b) => Number(b.final.number - a.final.number))
  }

  /** For an endpoint in use that does not say: a block that another calls final, if the one in use has the same. */
  async function standIn(head: Head): Promise<FinalBlock | undefined> {
    const answers = await askAll(head)
    const final = (answers[1] ?? answers[0])?.final
    if (!final || final.number > head.number) return undefined
    return (await hashAt(client, final.number)) === final.hash ? final : undefined
  }

  /** @param claimed final by the endpoint in use. @throws NexusError retryable */
  async function confirm(claimed: bigint, head: Head): Promise<Agreement> {
    const answers = await askAll(head)
    const deciding = answers[1] ?? answers[0]
    if (!deciding) return { number: -1n, dissent: 'no endpoint repeats its answer' }
    const number = deciding.final.number < claimed ? deciding.final.number : claimed
    const agreeing = answers.filter(({ final }) => final.number >= number)
    const [used, ...hashes] = await Promise.all([
      hashAt(client, number),
      ...agreeing.map(({ chain, final }) => (final.number === number ? final.hash : hashAt(chain.client, number))),
    ])
    if (hashes.filter(hash => hash === used).length < Math.min(2, answers.length)) {
      const said = agreeing.map(({ host }, n) => `${host} has ${hashes[n]}`)
      return { number: -1n, dissent: `at block ${number}, ${said.join(', ')}` }
    }
    if (number === claimed) return { number }
    return { number, dissent: answers.map(({ host, final }) => `${host} says ${final.number}`).join(', ') }
  }

  return { standIn, confirm }
}
