import { amountArgument, amountText, assetAt } from '@nexus/actions/asset'
import { viewAsset } from '@nexus/governance/commons/fund'
import { ARBITRATION, issuerWarning, listCredentials, listIssuers } from '@nexus/governance/credentials'
import { grievanceAssets, reserveAssets } from '@nexus/governance/grievance/accounts'
import { listAccredited } from '@nexus/governance/grievance/accredited'
import { arbiterBond, listArbiters } from '@nexus/governance/grievance/case'
import { countsAbsences } from '@nexus/governance/grievance/register'
import { deskTerms } from '@nexus/governance/grievance/terms'
import { bad, type Finding, good, warning } from '@nexus/runtime/doctor/finding'
import type { PublicClient } from 'viem'
import type { DeployedNetwork } from '../network/network.ts'
import { testToken } from '../network/test-token.ts'
import { awaited, byRole } from './remedy.ts'

const ACCREDIT = 'nexus credential issue ADDRESS… --until DATE --reason TEXT'

export async function checkIssuer(network: DeployedNetwork): Promise<Finding> {
  const safe = network.manifest.governance?.safe
  const issuers = (await listIssuers(network)).filter(({ field }) => field === ARBITRATION).map(({ issuer }) => issuer)
  const others = issuers.filter(issuer => issuer !== safe)
  if (safe && others.length > 0)
    return warning(
      'issuer',
      others.map(issuerWarning).join('. '),
      `unless the seats want that: ${byRole(network, `nexus credential issuer remove ${others[0]}`)}. Then check the arbiters in \`nexus nvm seats\``,
    )
  // A decision that accredits arbiters appoints the Safe itself.
  if (safe) return good('issuer', 'only the seats can give arbiters their credential')
  if (issuers.length > 0) return good('issuer', `${issuers.join(', ')} can give arbiters their credential`)
  return bad(
    'issuer',
    'nobody is appointed to give arbiters their credential',
    `\`${ACCREDIT}\` appoints the admin; \`nexus credential issuer add ADDRESS\` appoints another account until the hand-over`,
  )
}

/** Whether enough accounts could join for a panel and its appeal. */
export async function checkAccredited(network: DeployedNetwork): Promise<Finding> {
  const [{ terms }, accredited] = await Promise.all([deskTerms(network), listAccredited(network)])
  const count = accredited.filter(({ level }) => level >= terms.leastLevel).length
  const needed = terms.panelSize + terms.appealPanelSize
  const found = `${count} arbiters have a credential; a panel and its appeal need ${needed}`
  return count >= needed ? good('credentials', found) : bad('credentials', found, byRole(network, ACCREDIT))
}

export async function checkArbiters(network: DeployedNetwork): Promise<Finding> {
  const { terms } = await deskTerms(network)
  return countArbiters(network, {
    check: 'arbiters',
    needed: terms.panelSize,
    minLevel: terms.leastLevel,
    purpose: 'a panel',
  })
}

/** The first panel is barred from the appeal. A hearing on evidence has a panel of the same size as an appeal. */
export async function checkAppeals(network: DeployedNetwork): Promise<Finding> {
  const { terms } = await deskTerms(network)
  return countArbiters(network, {
    check: 'appeals',
    needed: terms.panelSize + terms.appealPanelSize,
    minLevel: terms.leastLevel,
    purpose: 'a panel and its appeal',
  })
}

interface Need {
  check: string
  needed: number
  minLevel: number
  purpose: string
}

async function countArbiters(network: DeployedNetwork, { check, needed, minLevel, purpose }: Need): Promise<Finding> {
  const [arbiters, credentials] = await Promise.all([
    listArbiters(network),
    listCredentials(network, { field: ARBITRATION }),
  ])
  const valid = credentials.filter(({ state, level }) => state === 'valid' && level >= minLevel)
  const qualified = new Set(valid.map(({ holder }) => holder))
  const joined = arbiters.filter(({ arbiter, leftAt }) => leftAt === 0 && qualified.has(arbiter))
  const ready = joined.filter(({ listed }) => listed).length
  const found = `${ready} arbiters can be drawn; ${needed} are needed for ${purpose}`
  if (ready >= needed) return good(check, found)

  // Nobody can count on the return of an arbiter who has left.
  const candidates = qualified.size - arbiters.filter(one => one.leftAt !== 0 && qualified.has(one.arbiter)).length
  const steps: string[] = []
  if (candidates < needed) steps.push(`accredit ${needed - candidates} more with ${byRole(network, ACCREDIT)}`)
  if (candidates < qualified.size && (await countsAbsences(network)))
    steps.push(
      `${qualified.size - candidates} who resigned or were dropped can return, and pay only what their bond lacks`,
    )
  if (joined.length < needed) steps.push(await joinStep(network, needed - joined.length))
  steps.push('a week after an arbiter joined, anyone runs `nexus complaint arbiters enlist ADDRESS`')
  return bad(check, found, steps.join('; '))
}

async function joinStep(network: DeployedNetwork, count: number): Promise<string> {
  const { bondAssets, asset } = await arbiterBond(network)
  const bond = amountArgument(bondAssets, await assetAt(network, asset))
  const step = `${count} more run \`nexus complaint arbiters join\`, each with some money for gas and a bond of ${bond}`
  const isTestToken = network.manifest.assets[testToken.symbol] === asset
  return isTestToken ? `${step} (\`nexus deploy mint ADDRESS… --amount "${bond}"\` gives it)` : step
}

/** Cases are decided without a reserve too, so a small one is only a warning. */
export async function checkReserve(network: DeployedNetwork): Promise<Finding> {
  const [{ terms }, { asset }, reserve] = await Promise.all([
    deskTerms(network),
    grievanceAssets(network),
    reserveAssets(network),
  ])
  const token = await assetAt(network, asset)
  const needed = terms.rewardAssets * BigInt(terms.panelSize + terms.appealPanelSize)
  const found = `the reserve for arbiters has ${amountText(reserve, token)}; a panel and its appeal earn ${amountText(needed, token)}`
  if (reserve >= needed) return good('reserve', found)
  return warning(
    'reserve',
    `${found}, so arbiters may go unpaid`,
    `anyone runs \`nexus complaint give "${amountArgument(needed - reserve, token)}"\`, or gives more`,
  )
}

/** The commons in the token of complaints. */
async function readCommons(network: DeployedNetwork) {
  const { asset } = await grievanceAssets(network)
  const [view, token] = await Promise.all([
    viewAsset({ client: network.client as PublicClient, manifest: network.manifest }, asset),
    assetAt(network, asset),
  ])
  return { view, text: (assets: string | bigint) => amountText(BigInt(assets), token) }
}

export async function checkLimit(network: DeployedNetwork): Promise<Finding> {
  const { view, text } = await readCommons(network)
  const { current = '0', next } = view.settings.find(({ setting }) => setting === 'compensation-limit') ?? {}
  if (current !== '0') return good('limit', `the commons can award ${text(current)} of compensation in 30 days`)
  const found = 'the compensation limit of the commons is 0'
  if (next && next.assets !== '0') return awaited('limit', `${found}; ${text(next.assets)} is announced`, next.from)
  const { terms } = await deskTerms(network)
  const command = `nexus commons announce compensation-limit "${text(terms.mostClaimAssets)}" --reason TEXT`
  return bad('limit', found, `${byRole(network, command)}; it is in force two weeks later`)
}

export async function checkCommons(network: DeployedNetwork): Promise<Finding> {
  const { view, text } = await readCommons(network)
  if (view.free !== '0') return good('commons', `${text(view.free)} is free for compensation`)
  const { terms } = await deskTerms(network)
  return bad(
    'commons',
    'the commons have no money for compensation',
    `anyone runs \`nexus commons fund AMOUNT --origin TEXT\`; one complaint can ask for ${text(terms.mostClaimAssets)}`,
  )
}
