import { createHash } from 'node:crypto'
import { mkdir } from 'node:fs/promises'
import { basename, dirname, extname, join } from 'node:path'
import { assetAt } from '@nexus/actions/asset'
import { componentRegistryAbi } from '@nexus/chain/abi/ComponentRegistry'
import { certificateText } from '@nexus/cover/backtest/node/dossier'
import { backtestReports } from '@nexus/cover/backtest/run'
import type { Study } from '@nexus/cover/backtest/study'
import { checkSale, reportForSale } from '@nexus/cover/design/sale'
import { slug } from '@nexus/cover/design/slug'
import { createCoverTerms, type DesignTerms } from '@nexus/cover/design/to-terms'
import { formulaId } from '@nexus/cover/terms/formula'
import { componentIdOf, proposedComponents, templateKey } from '@nexus/governance/registry/component'
import { registryAt } from '@nexus/governance/registry/contracts'
import { parseVersion } from '@nexus/governance/registry/version'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { readDesignStudy } from '../../cover/backtest/study.ts'
import type { DeployInput } from '../../cover/design/options.ts'
import { writeJson } from '../../shared/files.ts'
import { reading } from '../../shared/network.ts'
import { rows } from '../../shared/output.ts'
import { parseAddress } from '../../shared/suite.ts'
import type { Deps, Plan, PlannedCall } from '../../shared/write.ts'
import { planCover } from './publish.ts'
import { bindBy, partsInFiles } from './terms-file.ts'

/** Reads the design before the chain is asked, so that a mistake in it shows at once. */
export async function planDesign(file: string, options: DeployInput): Promise<(deps: Deps) => Promise<Plan>> {
  const study = await readDesignStudy(file)
  const { design } = study
  const sale = checkSale(design, options)
  const { year } = sale
  const folder = options.out ?? join(dirname(file), `${basename(file, extname(file))}-${year}`)
  const past = await backtestReports(study)
  const reports = past.map(report => reportForSale(report, sale))
  const certificate = certificateText(study, past, folder)

  return async deps => {
    const address = deps.network.manifest.assets[options.asset] ?? parseAddress(options.asset)
    const asset = await assetAt(deps.network, address)
    const covers = reports.map(report => createCoverTerms(study.catalogue, report, { ...sale, asset }))
    requireOwnNames(covers)
    await requireTime(deps, covers, year)
    const plans: Plan[] = []
    for (const cover of covers) plans.push(await planCover(deps, cover))
    const templates =
      options.uri === undefined ? [] : await planTemplates(deps, study, covers, { certificate, uri: options.uri, year })
    // covers can share feeds, formulas and terms
    const calls = new Map([...plans.flatMap(plan => plan.calls), ...templates].map(call => [call.label, call]))
    const save = async () => {
      await mkdir(folder, { recursive: true })
      for (const { name, json } of covers.flatMap(cover => cover.files)) await writeJson(join(folder, name), json)
      await writeJson(join(folder, `${slug(design.name)}-certificate.json`), JSON.parse(certificate))
    }
    if (calls.size === 0) await save()
    return {
      calls: [...calls.values()],
      effects: { covers: plans.map(plan => plan.effects), folder, certificateHash: hashOf(certificate) },
      text: [
        ...plans.map(plan => plan.text),
        rows('Files', [
          ['folder', folder],
          ['sell', 'no pool reads these terms. For a pool, run `nexus cover pool`, then: nexus pool create FILE'],
          ['or quote', `nexus cover quote --terms ${join(folder, covers[0]?.files.at(-1)?.name ?? '')} …`],
        ]),
      ].join('\n'),
      before: save,
    }
  }
}

/** Covers of several places are written into one folder. */
function requireOwnNames(covers: readonly DesignTerms[]): void {
  const names = covers.flatMap(({ files }) => files.map(({ name }) => name))
  const twice = names.find((name, n) => names.indexOf(name) !== n)
  if (twice !== undefined)
    throw inputError('same-name', `two places would both be written to ${twice}: give them different names`)
}

/** Terms that nobody can buy any more are of no use. */
async function requireTime({ network }: Deps, covers: readonly DesignTerms[], year: number): Promise<void> {
  const { timestamp } = await reading(() => network.client.getBlock())
  const buyBy = Math.min(...covers.map(partsInFiles).map(parts => (parts ? bindBy(parts) : Infinity)))
  if (buyBy <= Number(timestamp))
    throw inputError(
      'too-late',
      `the cover of ${year} had to be bought by ${formatUtcSeconds(buyBy)}: choose a later --year, or fewer --waiting-days`,
    )
}

/** As long as the registry takes it, in bytes. */
function componentName(text: string): string {
  const name = slug(text)
  return Buffer.byteLength(name) <= MAX_NAME_BYTES ? name : componentName([...name].slice(0, -1).join(''))
}
const MAX_NAME_BYTES = 60

const hashOf = (text: string): `0x${string}` => `0x${createHash('sha256').update(text).digest('hex')}`

/** Proposes formula and feed of each part as a template, whose list of contents is the certificate. Institutions can then certify it. */
async function planTemplates(
  { network, account }: Deps,
  { design }: Study,
  covers: readonly DesignTerms[],
  { certificate, uri, year }: { certificate: string; uri: string; year: number },
): Promise<PlannedCall[]> {
  const registry = { address: registryAt(network.manifest, 'component'), abi: componentRegistryAbi } as const
  const version = parseVersion(`${year}.0.0`)
  const documents = covers.flatMap(cover => cover.documents.flatMap(document => document ?? []))
  const proposed = new Set((await reading(() => proposedComponents(network))).map(({ componentId }) => componentId))
  const calls: PlannedCall[] = []
  for (const [n, { formula, terms }] of documents.entries()) {
    const name = `${componentName(design.name)}${documents.length === 1 ? '' : `-${n + 1}`}`
    const id = componentIdOf('template', account.address, name, version)
    if (proposed.has(id)) continue
    const content = [formulaId(formula), terms.feedId] as const
    const release = { name, version, contentHash: templateKey(...content), sbomHash: hashOf(certificate), uri }
    calls.push({
      label: `propose template ${name}@${year}.0.0`,
      ...registry,
      functionName: 'proposeTemplate',
      args: [...content, release],
      afterOthers: true,
    })
  }
  return calls
}
