// Calls examples/jobs through the types that openapi-typescript has made of its /openapi.json.
import createClient from "openapi-fetch";
import type { components, paths } from "./api.d.mts";

type Refusal = "no-job" | "not-claimed";
type Failure = components["schemas"]["Synod.Problem"] | { status: number; error: Refusal };

function textOf(failure: Failure | undefined): string {
  if (failure === undefined) return "no failure";
  return `${failure.status} ${"error" in failure ? failure.error : failure.fate}`;
}

// Returns what it has seen on a job's way through an empty scheduler.
export async function tour(baseUrl: string, newKey: () => string): Promise<unknown[]> {
  const api = createClient<paths>({ baseUrl });
  const once = () => ({ header: { "Idempotency-Key": newKey() }, query: { timeout: "60s" } });

  const early = await api.POST("/append/Claim", { params: once(), body: { seconds: 600 } });
  const submit = { params: once(), body: { text: "paint" } };
  await api.POST("/append/Submit", submit);
  const submitted: string = (await api.POST("/append/Submit", submit)).data!.text;
  const count: number | string = (await api.POST("/query/Count", { body: {} })).data!;
  const first: string = (await api.POST("/query/first_in", { body: "queue" })).data!.text;
  const job = (await api.POST("/append/Claim", { params: once(), body: { seconds: 600 } })).data!;
  const finished = await api.POST("/append/Finish", { params: once(), body: { ...job, text: "PAINT" } });
  const late = await api.POST("/append/Finish", { params: once(), body: job });

  // @ts-expect-error This command takes a number.
  const wrong = await api.POST("/append/Claim", { body: { seconds: "long" } });
  // @ts-expect-error The answer to this query is no job.
  (await api.POST("/query/Count", { body: {} })).data!.text;

  return [textOf(early.error), submitted, count, first, finished.data!.text, textOf(late.error), textOf(wrong.error)];
}
