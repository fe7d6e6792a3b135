import { testMembersTable } from '../services/sending/members.ts'

describe('insuring a table of 5,000 members', () => testMembersTable(5_000))
