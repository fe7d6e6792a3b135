import { expect } from 'chai'
import { findNodeImports } from '../../../scripts/browser.ts'

describe('the SDK, bundled for browsers', () => {
  it('uses nothing of Node', async () => {
    const found = await findNodeImports()
    expect(found, `split the module, or put a NAME.browser.ts beside it:\n${found.join('\n')}\n`).to.deep.equal([])
  })

  it('would fail with a module that writes files', async () => {
    const found = await findNodeImports('services/chain/src/manifest.ts')
    expect(found).to.include('services/chain/src/manifest.js imports node:fs')
  })
})
