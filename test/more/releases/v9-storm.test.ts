import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { localRpc } from '@nexus/practice/local/rpc'
import { expect } from 'chai'
import { erc20Abi, getAddress } from 'viem'
import { usePart } from '../../releases/programme/networks.ts'
import { expectRecordedReports } from '../../releases/programme/observe.ts'
import { formatStorm } from '../../releases/programme/storms.ts'

describe("the ninth release's storm group, after the season's first storm", function () {
  this.bail(true)
  const network = usePart('v9', 'storm')

  /** Reads the millions of dollars in each island's own account. */
  async function readMillions(): Promise<Record<string, number>> {
    const { client } = localRpc(network().expand('$NEXUS_RPC'))
    const token = { address: getAddress(network().expand('$TOKEN')), abi: erc20Abi }
    const millions: Record<string, number> = {}
    for (const row of network().read('islands.csv').trim().split('\n').slice(1)) {
      const [name = '', , , account = ''] = row.split(',')
      const assets = await client.readContract({ ...token, functionName: 'balanceOf', args: [getAddress(account)] })
      millions[name] = Number(assets) / 1e12
    }
    return millions
  }

  it('says the same as that release did', () => expectRecordedReports(network()))

  it('pays the guarantee for a later storm, and no more to a member that has had it (deep)', async () => {
    expect(await readMillions()).to.deep.equal({ Anguilla: 0, Dominica: 9, Grenada: 0 })
    const later = formatStorm(2, '2027-09-21', 'Anguilla') + formatStorm(3, '2027-09-24', 'Dominica')
    const season = network().read('season.txt').replace('until 2027-09-18', 'until 2027-12-31') + later
    writeFileSync(path.join(network().folder, 'season.txt'), season)
    await network().startNode()
    await network().run('clock 2027-10-10 --wait')
    expect(await readMillions()).to.deep.equal({ Anguilla: 9, Dominica: 9, Grenada: 0 })
  })

  it('pays the rest after the season, as anybody can derive from the evidence of both releases (deep)', async () => {
    await network().run('clock 2027-12-10 --wait')
    // A storm pays 10 million, and a member gets at most 15 a year. Together they stay within the shared 27.
    // Each is paid in at most three parts, and rounding takes less than one base unit from each.
    const paid = await readMillions()
    for (const [name, due] of Object.entries({ Anguilla: 10, Dominica: 15, Grenada: 0 }))
      expect(paid[name], name).to.be.within(due - 2.5e-12, due)
    expect(await network().run('reconstruct pool.json')).to.include({ ok: true })
  })
})
