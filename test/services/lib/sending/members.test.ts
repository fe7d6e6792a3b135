import { testMembersTable } from './members.ts'

describe('insuring a table of 520 members (long)', () => testMembersTable(520))
