import { memberMigrations } from '@nexus/payments/bridge/member'
import { openPostgres } from '@nexus/runtime/database/postgres'
import { expect } from 'chai'
import { isRetiredSequence, retireForgottenSequences } from '../../../../services/payments/src/bridge/journal/member.ts'
import { startPostgres } from '../../../support/postgres.ts'

describe('a payment member on PostgreSQL', () => {
  it('gives up the numbers that it may have forgotten when its rows were loaded again, and not after a vacuum', async () => {
    const database = await startPostgres()
    const store = openPostgres(database.url, 'nexus_member', memberMigrations, { isAlone: true })
    const isRestored = (chainSeconds: number) => retireForgottenSequences(store, chainSeconds, true)
    try {
      expect([isRestored(100), isRestored(200)]).to.deep.equal([false, false])
      store.run('VACUUM (FULL, FREEZE) signed_answers')
      expect([isRestored(300), isRetiredSequence(store, 1)]).to.deep.equal([false, false])

      // The embedded server has no pg_dump, whose scripts load the rows with these statements.
      const file = `${store.get('SHOW data_directory')?.['data_directory']}/dump`
      store.run(`COPY signed_answers TO '${file}'`)
      store.run('TRUNCATE signed_answers')
      store.run(`COPY signed_answers FROM '${file}'`)
      expect([isRestored(400), isRestored(500)]).to.deep.equal([true, false])
      expect([400, 401].map(sequence => isRetiredSequence(store, sequence))).to.deep.equal([true, false])
    } finally {
      store.close()
      await database.stop()
    }
  })
})
