/**
 * Types the manual's starts, with the installed package. Those of rails and rounds are in services/cli/safe.test.ts, and
 * deep/own-feed.test.ts goes on from that of the oracle.
 */
import { expect } from 'chai'
import { useReader } from '../more/guide/suite.ts'
import { GIFT_ASSETS, readBalance } from '../more/guide/world.ts'

const USD = 10n ** 6n

describe('the page "Pass a decision"', () => {
  const reader = useReader()
  const PAGE = 'docs/how-to/decision.md'

  it('pays its grant', async () => {
    // The reader copies the Safe's address from the list of seats.
    const copying = 'faucet $(nexus nvm seats | grep -m1 -Eo "0x\\w{40}")'
    await reader().follow(PAGE, text => text.replace('faucet SAFE', copying))
    expect((await readBalance(reader(), '$WELLS')) - GIFT_ASSETS).to.equal(250n * USD)
  })

  it('refuses a corrected decision while the wrong one is open', () => {
    function openWith(amount: number): string {
      reader().type(`sed -i -E 's/"[0-9]+"/"${amount}000000"/' grant.json`)
      return reader().type('as SEAT0; nexus nvm open --seat 0 --calls grant.json --reason "A pump" --yes').stdout
    }
    const wrong = openWith(7_500)
    expect(wrong).to.not.include('stays open')
    expect(openWith(750)).to.include(
      `the decision ${/decision: (0x\w+)/.exec(wrong)?.[1]}, which stays open, so both could be paid`,
    )
  })
})

describe('the page "Change a rail’s members"', () => {
  const reader = useReader()

  it('admits a member and removes her, after the page on rails', async () => {
    await reader().follow('docs/how-to/rails.md', text => text.replace('```json', '```json rail.json'))
    await reader().follow('docs/how-to/members.md#Admit a member')
    const clerk = reader().type('echo $CLERK').stdout.trim()
    const isMember = () => new RegExp(`${clerk}.*member since`, 'i').test(reader().type('nexus rail show').stdout)
    expect(isMember()).to.equal(true)
    // The reader copies the proposal's number.
    await reader().follow('docs/how-to/members.md#Remove a member', text =>
      text
        .replace('away" --yes', 'away" --yes &> removal.txt')
        .replace('vote ID', () => 'vote $(grep -Po "^proposal: \\K\\d+" removal.txt)'),
    )
    expect(reader().read('removal.txt')).to.include(clerk)
    expect(isMember()).to.equal(false)
    await reader().follow('docs/how-to/members.md#Lend your vote')
  })
})

describe('the page "Run a pool"', () => {
  const reader = useReader()

  it('pays its cover', async () => {
    await reader().follow('docs/how-to/cover.md#Walkthrough')
    expect((await readBalance(reader(), '$ANA')) - GIFT_ASSETS).to.equal(1_000n * USD - 440_260_000n)
  })
})

describe('the page "Stake, dispute and slash"', () => {
  const reader = useReader()

  it("rewards the disputer and the accuser, and starts a new committee, on the oracle's network", async () => {
    await reader().follow('docs/how-to/oracle.md')
    const { contract } = JSON.parse(reader().read('network.lock.json')).feeds.parcels
    const { waiting } = JSON.parse(reader().type(`nexus feed show --address ${contract} --json`).stdout)
    await reader().follow('docs/how-to/staking.md', text => text.replace('PACK=…', `PACK=${waiting.aepId}`))
    expect((await readBalance(reader(), '$BEN')) - GIFT_ASSETS).to.equal(3n * 50n * USD)
    const { status, stdout } = reader().type('nexus clock +3d --wait')
    expect(status, stdout).to.equal(0)
    expect(stdout).to.include('recorded for 2027-01-11: 160')
    expect((await readBalance(reader(), '$ANA')) - GIFT_ASSETS).to.equal(150n * USD)
  })
})
