import { isHash } from 'viem'
import { CoverStudio } from './cover/page.tsx'
import { StudioHome } from './home.tsx'
import { ChooseCover, MembersPage } from './members.tsx'
import { PlanStudio } from './plan.tsx'
import { PosterPage } from './poster.tsx'
import { SeasonPage } from './season/page.tsx'
import './studio.css'

/** `#/studio/TASK/ID` */
export function StudioPage({ task, id }: { task: string; id: string }) {
  if (task === 'cover') return <CoverStudio />
  if (task === 'plan') return <PlanStudio />
  if (task === 'members') return isHash(id) ? <MembersPage coverId={id} /> : <ChooseCover />
  if (task === 'pool' && isHash(id)) return <SeasonPage poolId={id} />
  if (task === 'poster' && isHash(id)) return <PosterPage coverId={id} />
  return <StudioHome />
}
