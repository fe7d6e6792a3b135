import { amountText } from '@nexus/actions/asset'
import { lastDueAt, listOpenCovers } from '@nexus/cover/recall/exposure'
import { hasCappingRegistry } from '@nexus/evidence/recall/stops'
import { type Listed, listComponents } from '@nexus/governance/registry/component'
import { findProtection, type Protection } from '@nexus/governance/registry/exposure'
import { printable } from '@nexus/kit/printable'
import { formatUtcSeconds } from '@nexus/kit/time'
import { type Finding, warning } from '@nexus/runtime/doctor/finding'
import type { DeployedNetwork } from '../network/network.ts'

function describeRemedy({ manifest }: DeployedNetwork, model: Listed, { eql, expiresAt }: Protection): string {
  const id = model.componentId
  if (model.status === 'suspended')
    return `unless these covers are to be refunded, end the suspension before that: nexus registry dismiss ${id} --reason TEXT`
  if (manifest.governance) return `a seat proposes a certificate that protects them: nexus duties shows it, prepared`
  return `certify the model again: nexus registry certify ${id} --cl 1 --eql ${eql} --expires ${formatUtcSeconds(expiresAt)} --reason TEXT`
}

/** Names each sold cover that anyone can leave without evidence. Only a component registry of a release before 0.6.0 allows that. */
export async function checkCertificates(network: DeployedNetwork): Promise<Finding[]> {
  if (!(await hasCappingRegistry(network))) return []
  const [covers, components, { timestamp }] = await Promise.all([
    listOpenCovers(network),
    listComponents(network),
    network.client.getBlock(),
  ])
  return components
    .filter(({ expiresAt }) => expiresAt > 0)
    .flatMap(model => {
      const protection = findProtection(covers, model, Number(timestamp))
      if (!protection) return []
      const standing = `${model.status}, with a certificate for level ${model.eql} until ${formatUtcSeconds(model.expiresAt)}`
      return protection.covers.map(cover => {
        const due = formatUtcSeconds(lastDueAt(covers.filter(({ coverId }) => coverId === cover.coverId)))
        const found = `cover ${cover.coverId} insures ${amountText(cover.openAssets, cover.asset)}, and needs evidence until ${due}. Its model ${printable(model.name)}@${model.version} is ${standing}. So anyone can cap its feed, and it is then refunded instead of paid`
        return warning('certificates', found, describeRemedy(network, model, protection))
      })
    })
}
