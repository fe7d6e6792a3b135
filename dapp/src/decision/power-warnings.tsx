import { type Asset, assetAt } from '@nexus/actions/asset'
import { contractsOf } from '@nexus/governance/contracts'
import { roles } from '@nexus/governance/powers/roles'
import { readSeats } from '@nexus/governance/seats'
import { type Address, isAddressEqual } from 'viem'
import type { Suite } from '../chain/open.ts'
import { useSuite } from '../chain/suite.tsx'
import { useRailWords } from '../rail/words.ts'
import { useRead } from '../ui/read.ts'
import { balanceOf } from '../wallet/approval.ts'
import * as formats from '../words/formats.ts'

/** Contracts that decide over money of the commons; those of `NO_MONEY` over none; all others over what covers pay. */
const COMMONS = /^(CommonsFund|Grievance|Arbiter|RespondentBonds)/
const NO_MONEY = /^(Nip|Charter|Competence|Rail)/

export interface Power {
  /** `everyone`: anyone can call a function of the contract `to`. */
  kind: 'everything' | 'seat' | 'role' | 'everyone'
  to: Address
  /** Empty for the other kinds. */
  role: string
}

interface Reach extends Record<'role' | 'to', string> {
  kind: Power['kind']
  /** Whether the page can say who it is. */
  isKnown: boolean
  money: readonly { asset: Asset; assets: bigint }[]
}

/** The money that a power reaches, on the newest block. */
async function reachOf(suite: Suite, given: Power): Promise<Reach> {
  const { manifest, config } = suite
  const { to, kind } = given
  const role = kind === 'role' ? roles.find(({ name }) => name === given.role?.split(':')[0]) : undefined
  const contract = contractsOf(manifest).find(({ address }) => isAddressEqual(address, to))?.name
  const contracts = kind === 'everyone' ? [contract ?? to] : Object.keys(role?.functions ?? {})
  const isAll = kind === 'everything' || (kind === 'role' && !role)
  const pools = [...Object.values(manifest.pools), manifest.contracts?.['CoverPools']]
  const holders = [
    ...(isAll || contracts.some(name => !COMMONS.test(name) && !NO_MONEY.test(name)) ? pools : []),
    ...(isAll || contracts.some(name => COMMONS.test(name)) ? [manifest.commons] : []),
  ].filter(holder => holder !== undefined)
  const name = contract ?? config.names[to.toLowerCase()]
  const isSeat = async () =>
    manifest.governance !== undefined && (await readSeats(suite)).some(({ owner }) => isAddressEqual(owner, to))
  return {
    kind,
    role: given.role,
    to: contract ?? (name ? `${name} (${to})` : to),
    isKnown: name !== undefined || (await isSeat()),
    money: await Promise.all(Object.values(manifest.assets).map(asset => heldBy(suite, holders, asset))),
  }
}

async function heldBy(suite: Suite, holders: readonly Address[], token: Address) {
  const [asset, ...held] = await Promise.all([
    assetAt(suite, token),
    ...holders.map(holder => balanceOf(suite, token, holder)),
  ])
  return { asset, assets: held.reduce((sum, one) => sum + one, 0n) }
}

/** Who gets which power over which money: as the effects say it, and not whoever proposed them. */
export function PowerWarnings({ powers }: { powers: readonly Power[] }) {
  const { say, locale } = useRailWords()
  const suite = useSuite()
  const key = powers.map(given => `${given.to} ${given.kind} ${given.role}`).join()
  const read = () => Promise.all(powers.map(given => reachOf(suite, given)))
  const { data, error } = useRead(`powers ${key}`, read)
  if (error) return <p role="alert">{say('power.unread')}</p>
  return (
    <div role="alert" className="warning">
      {data?.map(({ kind, to, role, isKnown, money }) => {
        const held = money
          .filter(({ assets }) => assets > 0n)
          .map(({ asset, assets }) => formats.amount(locale, assets, asset))
        return (
          <div key={`${to} ${kind} ${role}`}>
            <p>
              <strong>{say(`power.${kind}`, { who: to, role })}</strong>
            </p>
            {held.length > 0 && <p>{say('power.money', { money: held.join(' + ') })}</p>}
            {!isKnown && <p>{say('power.stranger')}</p>}
          </div>
        )
      })}
    </div>
  )
}
