import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { openLink, readConnection } from '@nexus/payments/transfers/connections/connection'
import { serveStellarPlatform } from '@nexus/practice/sandbox/stellar-platform'
import { expect } from 'chai'
import { nexus } from '../../support/nexus.ts'

describe('a provider that pays in its own asset', () => {
  let folder: string
  let platform: Awaited<ReturnType<typeof serveStellarPlatform>>
  const at = (name: string) => path.join(folder, name)
  const pay = async (line: string) => {
    const env = { ...process.env, HOME: folder, XDG_CONFIG_HOME: folder }
    const { status, stdout, stderr } = await nexus(['pay', ...line.split(' '), '--ledger', 'ledger'], {
      cwd: folder,
      env,
    })
    return { status, text: stdout + stderr }
  }
  const connect = (fields: object) =>
    writeFileSync(at('to.json'), JSON.stringify({ url: platform.url, tokenFile: 'key', ...fields }))
  const paid = () =>
    platform.disbursements.flatMap(({ asset, payments }) => payments.map(({ amount }) => `${amount} ${asset?.code}`))

  async function approve(options: string): Promise<void> {
    for (const line of [`import list.csv --country UG --by officer ${options}`, 'approve 1 --by manager']) {
      const { status, text } = await pay(line)
      expect(status, text).to.equal(0)
    }
  }

  beforeEach(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-asset-'))
    platform = await serveStellarPlatform('key')
    writeFileSync(at('key'), 'key', { mode: 0o600 })
    writeFileSync(at('list.csv'), `id,phone,account,amount\nU1,0772345621,0x${'12'.repeat(20)},9000\n`)
  })
  afterEach(async () => {
    await platform.close()
    rmSync(folder, { recursive: true })
  })

  const cases: [currency: string | null, settings: object, leaves: string[]][] = [
    [null, { assetId: 'usdc' }, ['9000.00 USDC']],
    ['EUR', { assetId: 'eurc' }, ['9000.00 EURC']],
    ['JPY', { assetId: 'gyen', currency: 'JPY' }, ['9000 GYEN']],
    ['JPY', { assetId: 'gyen' }, []],
    ['UGX', { assetId: 'usdc' }, []],
    ['UGX', { assetId: 'usdc', currency: 'UGX' }, []],
    [null, { assetId: 'eurc' }, []],
  ]
  for (const [currency, settings, leaves] of cases)
    it(`sends ${leaves[0] ?? 'nothing'} for ${currency ?? 'no currency'} and ${JSON.stringify(settings)}`, async () => {
      platform.key.canListAssets = false
      connect({ stellar: { ...settings, walletId: 'wallet' } })
      await approve(`--provider stellar${currency ? ` --currency ${currency}` : ''}`)
      const { text } = await pay('sync 1 --connection to.json')
      expect(paid(), text).to.deep.equal(leaves)
      if (leaves.length === 0) expect(text).to.contain('nothing is sent: the list is in')
    })

  it('stops a list in shillings while people can still reject it', async () => {
    connect({ stellar: { assetId: 'usdc', walletId: 'wallet' } })
    await approve('--provider stellar --currency UGX')
    expect((await pay('sync 1 --connection to.json')).text).to.contain('is in UGX, and the platform pays USDC')
    expect(platform.disbursements).to.deep.equal([])
    expect(await pay('reject 1 --by manager --reason shillings')).to.include({ status: 0 })
  })

  it("asks the ledger for the currency of a folder's file", async () => {
    connect({ stellar: { assetId: 'eurc', walletId: 'wallet' } })
    await approve('--provider stellar')
    await pay('send 1 --out files/in')
    expect((await pay('exchange files --connection to.json')).text).to.contain('is in USD, and the platform pays EURC')
    expect(paid()).to.deep.equal([])
  })

  it('refuses shillings on a computer without the ledger', async () => {
    connect({ stellar: { assetId: 'usdc', walletId: 'wallet' } })
    await approve('--provider stellar --currency UGX')
    await pay('send 1 --out files')
    cpSync(at('files'), at('elsewhere/in'), { recursive: true })
    const link = openLink(readConnection(at('to.json')), at('elsewhere'))
    const { refused } = await link.exchange().finally(link.close)
    expect(refused[0]?.problem).to.contain('is in UGX')
    expect(paid()).to.deep.equal([])
  })

  it('pays no dollar token for a shilling', async () => {
    connect({ token: { chainId: 1, asset: `0x${'34'.repeat(20)}`, payer: `0x${'56'.repeat(20)}` } })
    await approve('--provider token --currency UGX')
    expect((await pay('sync 1 --connection to.json')).text).to.contain('token is worth 1 USD')
    await pay('send 1 --out files')
    expect((await pay('sync 1 --connection to.json')).text).to.contain('token is worth 1 USD')
  })
})
