import { amountText } from '@nexus/cover/onchain/asset'
import { readBondTerms, readCommitteeId, requireBonds } from '@nexus/cover/onchain/operator-bonds/terms'
import { committeeOf, readRegistrations } from '@nexus/evidence/relayer/operator/registration'
import { parseUtcSeconds } from '@nexus/kit/time'
import { optional, required, requiredList } from '../../shared/fields.ts'
import { parseAddress } from '../../shared/suite.ts'
import { transaction } from '../../shared/transaction.ts'

export const operatorField = optional('address', 'Operator whose bond it is (default: your own account)', parseAddress)

export const bond = transaction({
  description:
    'Post the bond of one operator of a committee. The committee can be announced once all its bonds are posted. You pay, and get the bond back after the committee has ended, unless the operator signs false evidence.',
  example: 'operators/*.json --active-from 2027-03-01T00:00:00Z',
  args: {
    files: requiredList('file', 'operator.json of each member, the same files as for `nexus operator committee`'),
  },
  options: {
    activeFrom: required('time', 'When the committee takes over, the same as for `nexus operator committee`'),
    operator: operatorField,
  },
  async plan({ files, activeFrom, operator }, deps) {
    const { network } = deps
    const committee = committeeOf(readRegistrations(files), parseUtcSeconds(activeFrom))
    const { asset, bondAssets } = await readBondTerms(network)
    const member = operator ?? deps.account.address
    const committeeId = await readCommitteeId(network, committee)
    const spender = requireBonds(network).address
    return {
      title: 'Post the bond of an operator',
      calls: [
        { contract: 'Asset', address: asset.address, function: 'approve', args: [spender, bondAssets] },
        { contract: 'OperatorBonds', function: 'post', args: [committeeId, member] },
      ],
      effects: { operator: member, committeeId, bondAssets: `${bondAssets}` },
      rows: [
        ['operator', member],
        ['committee', `${committee[0].length} operators from ${activeFrom} on`],
        ['bond', amountText(bondAssets, asset)],
      ],
    }
  },
})
