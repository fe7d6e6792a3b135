import { useMemo } from 'react'
import { Paged } from '../lists/paged.tsx'
import { Empty } from '../ui/layout.tsx'
import type { Basket } from './basket.ts'
import { getVisitorSeed, shuffleProjects } from './donor/order.ts'
import type { Names } from './names.ts'
import { Project } from './project.tsx'
import type { RoundView } from './read-page.ts'
import { useRoundWords } from './words.ts'

/** So few cards need no search. */
const FEW_PROJECTS = 3

/** The cards of a round, in the visitor's own order. */
export function Projects({ view, names, basket }: { view: RoundView; names: Names; basket: Basket }) {
  const { say } = useRoundWords()
  const { state, applicants } = view
  const { address, projects } = state.round
  const byProject = new Map(applicants.map(applicant => [applicant.projectId, applicant]))
  const shuffled = useMemo(() => shuffleProjects(projects, `${getVisitorSeed()} ${address}`), [projects, address])
  const all = shuffled.flatMap(project => {
    const applicant = byProject.get(project.projectId)
    return applicant ? { project, applicant } : []
  })
  const mostAssets = projects.reduce((most, { projectId, contributed, status }) => {
    const assets = contributed + (basket.estimates[projectId]?.matchedAssets ?? 0n)
    return status === 'accepted' && assets > most ? assets : most
  }, 0n)
  return (
    <section id="projects" className="stack">
      <h2 className="visually-hidden">{say('projects.title')}</h2>
      {all.length === 0 && (
        <Empty>{say(state.round.phase === 'application' ? 'projects.none' : 'projects.none-ever')}</Empty>
      )}
      <Paged
        name="projects"
        rows={all}
        searchLabel={say('projects.search')}
        plainUpTo={FEW_PROJECTS}
        findBy={({ applicant }) => [
          `${names.nameOf(applicant)} ${names.descriptionOf(applicant) ?? ''}`,
          applicant.recipient,
        ]}
      >
        {rows =>
          rows.length > 0 && (
            <ul className="projects">
              {rows.map(({ project, applicant }) => (
                <Project
                  key={project.projectId}
                  named={{ round: address, applicant, names }}
                  {...{ view, project, basket, mostAssets }}
                />
              ))}
            </ul>
          )
        }
      </Paged>
    </section>
  )
}
