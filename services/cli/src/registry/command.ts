import { hashReason } from '@nexus/actions/reasons'
import { answerCase } from '@nexus/governance/registry/actions'
import { componentIdOf, componentKinds, findComponent } from '@nexus/governance/registry/component'
import { checkSbom } from '@nexus/governance/registry/sbom'
import type { Command } from 'commander'
import { declaredCommand } from '../shared/declared.ts'
import { build, group } from '../shared/define.ts'
import { optional, required } from '../shared/fields.ts'
import { reasonOptions, reasonTextOf } from '../shared/reason.ts'
import { prepareRelease } from '../shared/release.ts'
import { commandText } from '../shared/remedies.ts'
import { parseAddress } from '../shared/suite.ts'
import { transaction } from '../shared/transaction.ts'
import { feedCommands } from './feeds.ts'
import { component, planOnComponent, registryCall, showComponent } from './plan.ts'
import { list, show } from './show.ts'
import { supervising } from './supervise.ts'

const propose = transaction({
  description: 'Propose a new version of a component. Anyone can do this; your account becomes its publisher.',
  example: '--pack series --model expression',
  options: {
    pack: optional('folder', 'Folder of the sector pack to propose, or the name of an installed one'),
    model: optional('id', 'With --pack: propose this model of the pack instead of the pack'),
    code: optional('folder', "With --model: folder of the model's code (default: ../../oracles beside the pack)"),
    kind: optional('kind', `Instead of --pack: kind of the component, one of ${componentKinds.join(', ')}`),
    content: optional('file|folder|hash', 'With --kind: what is proposed; its hash goes on chain'),
    formula: optional('id', 'With --kind template: ID of the published formula'),
    feed: optional('id', 'With --kind template: allow the template for this feed only'),
    name: optional('name', 'Name of the component (default: that of the pack or model)'),
    componentVersion: optional('version', 'Version, such as 1.1.0 (default: that of the pack or model)'),
    sbom: optional(
      'file',
      'Software bill of materials (SBOM), whose SHA-256 goes on chain. An installed pack needs none',
    ),
    uri: optional('uri', 'Where the component can be downloaded. An installed pack needs none'),
  },
  async plan(input, deps) {
    const { kind, release, source, template, versionText } = await prepareRelease(input)
    const warnings = input.sbom === undefined ? [] : (await checkSbom(input.sbom)).map(commandText)
    const publisher = deps.account.address
    const componentId = componentIdOf(kind, publisher, release.name, release.version)
    const call = template
      ? registryCall('proposeTemplate', template.formulaId, template.feedId, release)
      : registryCall('propose', componentKinds.indexOf(kind), release)
    return {
      title: `Propose a component (${kind})`,
      calls: [call],
      effects: { componentId, kind, publisher, ...release, version: versionText, warnings },
      rows: [
        ['component', `${release.name}@${versionText}`],
        ['id', componentId],
        ['publisher', publisher],
        ['content hash', `${release.contentHash} (${source})`],
        ['SBOM hash', `${release.sbomHash} (SHA-256 of ${input.sbom ?? 'the list of its files'})`],
        ['download', release.uri],
        ...warnings.map((text): [string, string] => ['warning', text]),
      ],
    }
  },
})

const answer = declaredCommand(answerCase, {
  description:
    'Answer the case against a component, once and within 14 days. Only its publisher or maintainer can do this.',
  example: 'seismic@1.1.0 --reason-file answer.md',
  args: ['component'],
  keys: { answer: null },
  inputs: { component, ...reasonOptions },
  async read(input, { network }) {
    const answer = await reasonTextOf(input)
    const found = await findComponent(network, input.component, { preferCertified: false })
    return { answer, component: found.componentId, found }
  },
  async show({ read: { answer, found } }, { network }) {
    const [{ effects, rows }, answerHash] = [await showComponent(network, found), hashReason(answer)]
    return { effects: { ...effects, answerHash }, rows: [...rows, ['answer hash', answerHash]] }
  },
})

const withdraw = transaction({
  description: 'Withdraw a component that has been proposed but not certified. Only its publisher can do this.',
  example: 'seismic@1.1.0',
  args: { component },
  plan: (input, { network }) =>
    planOnComponent(network, input.component, { title: 'Withdraw a component', function: 'withdraw' }),
})

const nameMaintainer = transaction({
  description:
    'Name a maintainer, who can answer cases as the publisher can. Only the publisher of the component can do this.',
  example: 'seismic@1.1.0 --maintainer 0x70997970C51812dc3A010C7d01b50e0d17dc79C8',
  args: { component },
  options: {
    maintainer: required(
      'address',
      'Address of the maintainer; the zero address removes the present one',
      parseAddress,
    ),
  },
  plan: ({ component: text, maintainer }, { network }) =>
    planOnComponent(network, text, {
      title: 'Name a maintainer',
      function: 'nameMaintainer',
      args: [maintainer],
      effects: { maintainer },
      rows: [['maintainer', maintainer]],
    }),
})

export function command(): Command {
  return build(
    'registry',
    group('Propose, certify and suspend components: packs, nodes, models, agents, data sources and templates', {
      list,
      show,
      propose,
      answer,
      withdraw,
      'name-maintainer': nameMaintainer,
      ...supervising,
      ...feedCommands,
    }),
  )
}
