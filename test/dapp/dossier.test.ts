import { expect } from 'chai'
import { keccak256, stringToHex } from 'viem'
import { readTitle } from '../../dapp/src/round/dossier.ts'

describe('a dossier that lies on the web', () => {
  const TEXT = 'A roof for the school'
  const hash = keccak256(stringToHex(TEXT))
  const realFetch = globalThis.fetch
  afterEach(() => {
    globalThis.fetch = realFetch
  })

  /** @param copy what the site has. The applicant's host always has the right text */
  async function visit(copy: string | null) {
    const asked: string[] = []
    globalThis.fetch = async url => {
      asked.push(url)
      return url.startsWith('https:') ? new Response(TEXT) : new Response(copy, { status: copy ? 200 : 404 })
    }
    return { title: await readTitle('https://roof.example/plan.md', hash), asked }
  }

  it("is read from the site's copy, and never from the applicant's host", async () => {
    const asked = [`dossiers/${hash}.txt`]
    expect(await visit(TEXT)).to.deep.equal({ title: TEXT, asked })
    expect(await visit(null)).to.deep.equal({ title: null, asked })
    expect(await visit(`${TEXT}, and a villa`)).to.deep.equal({ title: null, asked })
  })
})
