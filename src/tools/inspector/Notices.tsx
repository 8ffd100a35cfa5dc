import { createContext, type ReactNode, useCallback, useContext, useEffect, useState } from "react"
import { IconButton } from "./Widgets.tsx"

/** Runs a task, and shows its error or the text that it returns. */
type Attempt = (task: () => Promise<string | void>) => Promise<void>

const AttemptContext = createContext<Attempt | null>(null)
const noticeMs = 6000

export const useAttempt = (): Attempt => useContext(AttemptContext)!

export const Notices = ({ children }: { children: ReactNode }): ReactNode => {
  const [notice, setNotice] = useState<{ text: string; isError: boolean } | null>(null)
  const attempt = useCallback<Attempt>((task) =>
    task().then(
      (text) => setNotice(text ? { text, isError: false } : null),
      (error: Error) => setNotice({ text: error.message, isError: true })
    ), [])
  useEffect(() => {
    if (notice === null || notice.isError) return
    const timer = setTimeout(setNotice, noticeMs, null)
    return () => clearTimeout(timer)
  }, [notice])
  return (
    <AttemptContext value={attempt}>
      {children}
      <div className="notices" role="status">
        {notice && (
          <p className={notice.isError ? "problem" : ""}>
            {notice.text}
            <IconButton icon="close" label="Dismiss" onClick={() => setNotice(null)} />
          </p>
        )}
      </div>
    </AttemptContext>
  )
}
