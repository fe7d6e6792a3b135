/** One operator of a storm season, who asks the others to sign every true pack that it can build. It uses only its own certificate. */
import { globSync, readFileSync } from 'node:fs'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { produceAep } from '@nexus/evidence/observatory/produce'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { operatorFiles } from '@nexus/evidence/relayer/operator/files'
import { type FeedSpec, feedIdOf } from '@nexus/kit/feed'
import type { Window } from '@nexus/kit/observation'
import { unpackHeader } from '@nexus/kit/report'
import { httpTransport, jsonOf } from '@nexus/runtime/http/transport'
import { listWindows } from '@nexus/runtime/pools/windows'
import { eventually } from './process.ts'
import type { StormSeason } from './storm-season.ts'

interface Outcome {
  outcome: string
  differences: { check: string; mine: string }[]
  anchor: object | null
}

const catalogue = loadCatalogue()

export function openAskingOperator(season: StormSeason) {
  const { client } = season.chain
  const { operators, sources } = season.read('network.json')
  const relayers: string[] = operators.map(({ url }: { url: string }) => url)
  const own = (name: keyof typeof operatorFiles) => season.at(`node/operator-1/${operatorFiles[name]}`)
  const tls = { certFile: own('certificate'), keyFile: own('certificateKey'), caFile: own('authorities') }
  const peerCertificates = globSync(season.at(`node/operator-?/${operatorFiles.certificate}`)).map(file =>
    readFileSync(file, 'utf8'),
  )
  const serviceCount = globSync(season.at('node/operator-*')).length
  const transport = httpTransport({ ...tls, peerCertificates }, { acceptsMoved: true })
  const readNow = async () => Number((await client.getBlock()).timestamp)

  /** Returns a member's feed, and its windows that have ended. */
  async function readPart(member: string) {
    const { terms, windows } = season.read('pool.json').offers[0].parts[[...season.accounts.keys()].indexOf(member)]
    const [from = 0, to = 0] = [terms.window.from, terms.window.to].map(time => Date.parse(time) / 1_000)
    const now = await readNow()
    return { feed: terms.feed as FeedSpec, windows: listWindows({ from, to, windows }).filter(one => one.to <= now) }
  }

  async function build(feed: FeedSpec, window: Window) {
    const events = await client.getContractEvents({
      address: season.read('manifest.json').registry,
      abi: evidenceRegistryAbi,
      eventName: 'AepAnchored',
      args: { feedId: feedIdOf(feed) },
      fromBlock: 0n,
      strict: true,
    })
    const anchors = events.map(({ args }) => ({ aepId: args.aepId, ...unpackHeader(args.header) }))
    const sequence = Math.max(0, ...anchors.map(anchor => anchor.sequence)) + 1
    const revises = anchors.findLast(({ to }) => to === window.to)?.aepId ?? null
    const now = await readNow()
    const clock = { nowSeconds: () => now }
    return produceAep({ catalogue, feed, window, sequence, revises, clock, sources, access: sources.ibtracs })
  }

  /** Returns a relayer's first verdict. Where it signs, that is once the pack is anchored. */
  async function send(relayer: string, aepId: string, body: Uint8Array): Promise<Outcome> {
    const limits = { timeoutMs: 60_000, mostBytes: 256_000 }
    const url = `${relayer}/packs`
    const taken = await transport.request({ method: 'POST', url, body, contentType: 'application/zip', ...limits })
    if (taken.status !== 202) throw new Error(`${relayer} did not take a pack: ${JSON.stringify(jsonOf(taken))}`)
    return eventually(`the verdict of ${relayer}`, async () => {
      const answer = jsonOf(
        await transport.request({ method: 'GET', url: `${url}/${aepId}/outcome`, ...limits }),
      ) as Outcome
      return answer.anchor || answer.differences.length > 0 ? answer : undefined
    })
  }

  return {
    /** Asks for a member's windows, from the earliest. @returns the verdict on each pack, as the first relayer words it */
    async ask(member: string, choose = (windows: Window[]) => windows): Promise<string[]> {
      const { feed, windows } = await readPart(member)
      const verdicts: string[] = []
      for (const window of choose(windows)) {
        const produced = await build(feed, window)
        if (produced.kind !== 'aep') continue
        const [first] = await Promise.all(relayers.map(relayer => send(relayer, produced.pack.aepId, produced.zip)))
        verdicts.push(first?.anchor ? 'anchored' : `${first?.outcome}: ${first?.differences[0]?.mine}`)
      }
      return verdicts
    },
    /** Waits until each service has read the source as it is now. A revision before that would count in an honest run too. */
    async awaitFirstAnswers(): Promise<void> {
      for (const member of season.accounts.keys()) {
        const { feed, windows } = await readPart(member)
        for (const { from, to } of windows.toReversed()) {
          const { result } = await build(feed, { from, to })
          if (!('isReached' in result && result.isReached)) continue
          const pattern = season.at(`node/**/first-answers/${feedIdOf(feed)}-${from}/${to}_*`)
          await season.mineUntil(
            `the first answers of ${member}`,
            async () => globSync(pattern).length === serviceCount,
          )
          break
        }
      }
    },
    close: () => transport.close(),
  }
}
