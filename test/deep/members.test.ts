import { testMembersTable } from '../services/lib/sending/members.ts'

describe('insuring a table of 5,000 members (full)', () => testMembersTable(5_000))
