import { type ChildProcess, execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createInterface } from 'node:readline'
import { promisify } from 'node:util'
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { accounts } from '@nexus/practice/local/accounts'
import { expect } from 'chai'
import { type Address, createPublicClient, erc20Abi, http, toHex } from 'viem'
import { build, preview } from 'vite'
import { launchChromium } from '../dapp/support/chromium.ts'
import { createOutsideProject, type OutsideProject } from '../support/outside-project.ts'
import { readSection } from '../support/page-section.ts'

function codeIn(heading: string, language: string): string {
  const [, code] =
    new RegExp(`\`\`\`${language}\n([^]*?)\`\`\``).exec(readSection('test/releases/v4/tutorial.md', heading)) ?? []
  return code ?? expect.fail(`"${heading}" has no ${language} block`)
}

/** A page of a user. Its wallet is an EIP-1193 provider, behind which the local chain signs. */
const PAGE = `
import * as nexus from 'nexus'
import { createWalletClient, custom, http } from 'viem'
globalThis.run = async ({ rpcUrl, account, json, history, paidCoverId }) => {
  const client = createWalletClient({ account, pollingInterval: 100, transport: custom(http(rpcUrl)({ retryCount: 0 })) })
  const manifest = nexus.parseManifest(json)
  const cover = { design: { name: 'Rain', season: '03-02..03-02', pays: 'from 10 mm: 100 %', limit: '100 USD' }, history }
  const { premiumPercent } = await nexus.priceCover(cover)
  const { offers } = await nexus.createOffers({ ...cover, year: 2028 })
  const pool = { asset: 'nxUSD', startsAt: '2028-01-02T00:00:00Z', complaintBond: '0', offers }
  const unrehearsed = await nexus.openPool(client, { manifest, pool }).catch(error => error.code)
  const { poolId } = await nexus.openPool(client, { manifest, pool, skipRehearsal: true })
  await nexus.deposit(client, { manifest, poolId, assets: 500_000_000n })
  const buy = () => nexus.buyCover(client, { manifest, poolId, sumInsuredAssets: 100_000_000n })
  const tooEarly = await buy().catch(error => nexus.isRevert(error) && error.details.reason)
  await skipTo('2028-01-02T01:00:00Z')
  const sales = (await nexus.getPool(client, { manifest, poolId })).offers.map(offer => offer.sale)
  const { premiumAssets } = await buy()
  const check = more => nexus.checkPayout(client, { manifest, coverId: paidCoverId, holder: account, ...more })
  const checks = [await check(), await check({ packs: [] })].map(({ ok, verdict, covers, steps }) => ({
    ok,
    verdict,
    paidAssets: covers[0].paidAssets,
    index: steps.find(({ step }) => step === 'index').actual?.value ?? null,
  }))
  return { premiumPercent, unrehearsed, tooEarly, sales, premiumAssets, checks }
}`

describe("the fourth release's tutorial, with the installed package and real operators", () => {
  const { underwriter } = accounts
  let project: OutsideProject
  let network: ChildProcess
  let rpcUrl: string

  const shell = async (script: string) =>
    (await promisify(execFile)('bash', ['-ec', script], { cwd: project.folder, env: project.env })).stdout
  const manifest = () => JSON.parse(readFileSync(project.file('.nexus/last-run/manifest.json'), 'utf8'))
  const client = () => createPublicClient({ transport: http(rpcUrl) })

  before(async () => {
    project = createOutsideProject()
    project.install('viem', '@types/node')
    project.write('rain.csv', codeIn('Set up a project', 'csv'))
    project.write('cover.ts', codeIn('Write the program', 'ts'))
    // This is the changelog's upgrade step for the flag.
    const up = codeIn('Start a network', 'sh').replace(' --no-legacy', '')
    const started = spawn('bash', ['-c', up], {
      cwd: project.folder,
      env: project.env,
      detached: true,
      stdio: ['ignore', 'ignore', 'pipe'],
    })
    network = started
    const lines: string[] = []
    for await (const line of createInterface(started.stderr)) {
      lines.push(line)
      if (line.startsWith('Accounts.')) break
    }
    started.stderr.resume()
    expect(lines.at(-1), lines.join('\n')).to.match(/^Accounts\./)
    rpcUrl = (await shell('. .nexus/last-run/accounts.sh; echo $NEXUS_RPC')).trim()
  })
  after(async () => {
    if (network?.pid && network.exitCode === null) {
      const closed = once(network, 'close')
      process.kill(-network.pid, 'SIGINT') // as Ctrl-C does
      await closed
    }
    project?.remove()
  })

  it('has a program that type-checks', () => {
    expect(project.typeCheck(['cover.ts'], { types: ['node'] })).to.deep.equal([])
  })

  it('prices a cover, opens a pool, buys, and checks what the keeper paid', async () => {
    const fromBlock = (await client().getBlockNumber()) + 1n
    const printed = codeIn('Run it', 'text').replace('last knot', "curve's last point") // today's words
    expect(await shell(codeIn('Run it', 'sh'))).to.equal(printed)
    const { assets, contracts } = manifest()
    const moved = async (from: Address, to: Address) => {
      const query = { address: assets.nxUSD, abi: erc20Abi, eventName: 'Transfer', fromBlock } as const
      return (await client().getContractEvents({ ...query, args: { from, to } })).map(({ args }) => args.value)
    }
    expect(await moved(underwriter.address, contracts.CoverPools)).to.deep.equal([5_000_000_000n, 120_000_000n])
    expect(await moved(contracts.CoverPools, underwriter.address)).to.deep.equal([1_000_000_000n])
  })

  it('does the same in a browser, from a page that Vite builds without any configuration', async function () {
    const browser = await launchChromium()
    if (!browser) {
      console.log('skipped: it needs Chromium: install the Debian package chromium-headless-shell or chromium')
      return this.skip()
    }
    project.write('page.js', PAGE)
    const policy = `<meta http-equiv="Content-Security-Policy" content="script-src 'self'">`
    project.write('index.html', `<!doctype html>${policy}<script type="module" src="./page.js"></script>`)
    const config = { root: project.folder, configFile: false, logLevel: 'error' } as const
    await build(config)
    const server = await preview({ ...config, preview: { host: '127.0.0.1', port: 0 } })
    try {
      const [paid] = await client().getContractEvents({
        address: manifest().contracts.CoverPools,
        abi: coverPoolsAbi,
        eventName: 'Collected',
        args: { account: underwriter.address },
        fromBlock: 0n,
        strict: true,
      })
      const page = await browser.newPage()
      await page.exposeFunction('skipTo', (time: string) => shell(`npx nexus clock ${time} --rpc ${rpcUrl}`))
      await page.goto(`${server.resolvedUrls?.local[0]}`)
      const input = {
        rpcUrl,
        account: underwriter.address,
        json: manifest(),
        history: codeIn('Set up a project', 'csv'),
        paidCoverId: toHex(paid?.args.id ?? 0n, { size: 32 }),
      }
      // Two of ten years had 10 mm or more.
      expect(await page.evaluate(`run(${JSON.stringify(input)})`)).to.deep.equal({
        premiumPercent: 20,
        unrehearsed: 'cannot-rehearse',
        tooEarly: 'Pools_NotOnSale',
        sales: ['on-sale'],
        premiumAssets: 20_000_000n,
        checks: [
          { ok: true, verdict: 'holds', paidAssets: 1_000_000_000n, index: '315' },
          { ok: false, verdict: 'not-checked', paidAssets: 1_000_000_000n, index: null },
        ],
      })
    } finally {
      await Promise.all([browser.close(), server.close()])
    }
  })
})
