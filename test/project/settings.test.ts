import { readFileSync } from 'node:fs'
import { expect } from 'chai'

describe("the services' settings", () => {
  it('are listed as the present schemas have them (long)', async () => {
    // The generator loads TypeScript, which the other tiers need not wait for.
    const { renderSettings, SETTINGS_PAGE } = await import('../../scripts/settings.ts')
    expect(readFileSync(SETTINGS_PAGE, 'utf8'), 'run `npm run settings`').to.equal(await renderSettings())
  })
})
