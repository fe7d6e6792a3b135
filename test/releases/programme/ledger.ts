/** A finance team without a chain, whose ledger keeps what its officers made of three lists. */
import { type Reports, readReports } from './facts.ts'
import type { User } from './user.ts'

const HEADER = 'id,name,phone,amount,Status,Remarks,Notes'

/** Rows 3 and 4 are released by command, and "Notes" is called harmless. That answer is kept for the next list with these headers. */
const APRIL = `${HEADER}
HH-21,Household 21,0712 345 071,"3,000",Active,,
HH-22,Household 22,0712 345 072,"3,000",Active,came with her son,
HH-23,Household 23,0712 345 073,"3,000",Visiting,,keeps goats
HH-24,Household 24,0712 345 074,"3,000",Active,,has two fields
HH-25,Household 25,0712 345 075,"3,000",Active,asked about the form,
`

/** All rows but 2 and 14 have a problem. The officer mends them on the desk, leaves out row 10, and lets rows 11 and 12 stay held. */
const MAY = `${HEADER}
HH-01,Household 1,0712 345 051,"4,500",Active,,
HH-02,Household 2,71234505,"4,500",Active,,
HH-03,Household 3,0712 345 053,45OO,Active,,
HH-04,Household 4,0712 345 054,"4,500",Active,met at the market,
HH-05,Household 5,07123450,"4,500",Active,has a new phone,lives by the river
HH-06,Household 6,0712 345 056,"4,500",Visiting,says “thank you”,
HH-07,Household 7,0712 345 057,"4,500",Active,,
HH-07,Household 8,0712 345 058,"4,500",Active,,
HH-09,Household 9,0712,"4,500",Active,,
HH-10,Household 10,0712 345 060,"4,500",Deceased,,
HH-11,Household 11,0712 345 061,"4,500",Active,to be visited,
HH-12,Household 12,0712 345 06,"4,500",Active,,roof is new
HH-13,Household 13,0712 345 063,"4,500",Active,,has two fields
`

/** Row 3 is released by command, on its way into the vault. */
const MEMBERS = `id,name,phone,amount,Remarks
1,Member 1,0712 345 081,1000,
2,Member 2,0712 345 082,2000,joined in March
3,Member 3,0712 345 083,3000,
`

const ON_DESK = `
\`\`\`sh
nexus pay serve --config desk.json --listen 127.0.0.1:7440 &
\`\`\`
\`\`\`text
/join/
\`\`\`
\`\`\`sh
nexus pay invite Olive --role officer --url http://127.0.0.1:7440
\`\`\`
1. Olive opens the link, enters \`long rains 2027\` under **Choose a password (optional)**, and presses **I am Olive**.
\`\`\`sh
nexus pay invite Mark --role approver --url http://127.0.0.1:7440
\`\`\`
2. Mark opens the link, enters \`long rains 2027\` under **Choose a password (optional)**, and presses **I am Mark**.
3. Olive presses **Upload a list**, chooses \`may.csv\` under **List of people**, enters \`may\` under **Purpose**, and presses **Check the list**.
4. Olive enters \`0712345052\` under **Phone in row 3**, \`4500\` under **Amount in row 4**, \`HH-08\` under **ID in row 9** and \`0712345062\` under **Phone in row 13**, ticks **It is right: release row 5**, **It is right: release row 6**, **It is right: release row 7** and **Leave out row 10**, and presses **Save and check again**.
5. Olive enters \`0712345055\` under **Phone in row 6**, and presses **Save and check again**.
6. Olive presses **Submit 10 people for approval**.
7. Mark opens \`http://127.0.0.1:17440/imports/2/approve\`, and presses **Approve 45,000 KES**.
`

/** The commands that read each list again. */
export const IMPORTS = {
  april: 'pay import april.csv --provider mobile-money --by officer',
  may: 'pay import may.csv --provider mobile-money --by officer',
  members:
    'fiat import members.csv --cooperative hill --template pawapay --consent forms --by officer --ledger home/payments',
}

/** April is sent. May is approved, and not sent. */
export async function correctLists(user: User): Promise<Reports> {
  await user.once('write the lists', () => {
    user.write('april.csv', APRIL)
    user.write('may.csv', MAY)
    user.write('members.csv', MEMBERS)
    user.write('desk.json', { providers: { 'Mobile money': { template: 'mobile-money' } } })
  })
  await user.type('export NEXUS_HOME=$PWD/home')
  await user.type(`nexus ${IMPORTS.april} --ignore-column Notes --release-row 3 --release-row 4`, /4 people/)
  await user.type('nexus pay approve 1 --by manager; nexus pay send 1')
  await user.type(`nexus ${IMPORTS.members} --release-row 3`, /3 people/)
  await user.perform('desk', ON_DESK)
  return readReports(user, ['pay show', `${IMPORTS.april} --dry-run`, `${IMPORTS.may} --dry-run`], 'true')
}
