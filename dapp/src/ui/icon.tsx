const PATHS = {
  umbrella: 'M3 12a9 9 0 0 1 18 0zM12 12v7a2 2 0 0 1-4 0',
  growth: 'M4 4v16h16M8 15l4-5 3 3 5-6',
  sliders: 'M4 7h16M4 17h16M9 4v6M15 14v6',
  institution: 'M3 9l9-5 9 5zM6 12v5M12 12v5M18 12v5M3 20h18',
  person: 'M12 12a4 4 0 1 0 0-8 4 4 0 0 0 0 8M4 21a8 6 0 0 1 16 0',
  people: 'M9 11a3 3 0 1 0 0-6 3 3 0 0 0 0 6M2 20a7 6 0 0 1 14 0M16 5a3 3 0 0 1 0 6M18 15q4 1 4 5',
  lock: 'M5 11h14v10H5zM8 11V7a4 4 0 0 1 8 0v4',
  warning: 'M12 3l10 18H2zM12 10v5M12 18v.1',
  shield: 'M12 3l8 3v6c0 4-3 7.5-8 9-5-1.5-8-5-8-9V6zM9 12l2 2 4-4',
}

export type IconName = keyof typeof PATHS

/** Decoration beside a text. */
export const Icon = ({ name }: { name: IconName }) => (
  <svg className="icon" viewBox="0 0 24 24" aria-hidden="true">
    <path d={PATHS[name]} />
  </svg>
)
