import { readTemplate } from '@nexus/payments/formats/template'
import { expect } from 'chai'

describe("the providers' templates", () => {
  it('stay at their released paths, which configurations name', () => {
    for (const file of ['bank', 'cash', 'mobile-money', 'pawapay/template', 'stellar', 'token/template', 'voucher'])
      expect(readTemplate(`services/payments/providers/${file}.json`)).to.deep.equal(
        readTemplate(file.replace('/template', '')),
      )
  })
})
